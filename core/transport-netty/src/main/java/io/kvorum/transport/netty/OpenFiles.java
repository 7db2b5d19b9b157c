package io.kvorum.transport.netty;

import com.sun.management.UnixOperatingSystemMXBean;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.OptionalLong;

/** How many files and sockets this process may have open. */
final class OpenFiles {
    /** Files that the rest of the server needs; the same number as etcd's. */
    private static final long RESERVED = 150;

    private static final int UNKNOWN_LIMIT = 65_536;

    private static final String LIMIT_LINE = "Max open files";

    private OpenFiles() {}

    /** The connections that the process has room for, at least 1. */
    static int connectionsMax() {
        // The bean takes a hundredth of a start, so it is asked only where Linux does not answer.
        OptionalLong limit = limitIn(Path.of("/proc/self/limits"));
        if (limit.isPresent()) {
            return roomUnder(limit.getAsLong());
        }
        return ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system
                ? roomUnder(system.getMaxFileDescriptorCount())
                : UNKNOWN_LIMIT;
    }

    /** The soft limit in a file of limits as Linux writes it; empty if there is no such file, or no number in it. */
    static OptionalLong limitIn(Path limits) {
        try {
            for (String line : Files.readAllLines(limits)) {
                if (line.startsWith(LIMIT_LINE)) {
                    String softAndHard = line.substring(LIMIT_LINE.length()).strip();
                    return OptionalLong.of(Long.parseLong(softAndHard.split(" ", 2)[0]));
                }
            }
            return OptionalLong.empty();
        } catch (IOException | NumberFormatException unknown) {
            return OptionalLong.empty();
        }
    }

    private static int roomUnder(long limit) {
        return (int) Math.max(1, Math.min(limit - RESERVED, Integer.MAX_VALUE));
    }
}
