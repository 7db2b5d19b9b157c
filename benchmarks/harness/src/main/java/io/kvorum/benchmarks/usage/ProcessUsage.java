package io.kvorum.benchmarks.usage;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** What a process has used, read from {@code /proc}. Without that, {@link PortableUsage} stands in where it can. */
public final class ProcessUsage {
    public static final double TICKS_PER_SECOND = 100;

    /** Places after the program's name in {@code stat}; the times stand side by side. */
    private static final int USER_TIME = 11;

    private static final int SYSTEM_TIME = 12;
    private static final int SYSTEM_TIME_OF_CHILDREN = 14;
    private static final Pattern COMPILER_THREAD = Pattern.compile("\\(C[12] Compiler");

    public static final boolean HAS_PROC = Files.isReadable(Path.of("/proc/self/stat"));

    private ProcessUsage() {}

    /** User and system time so far, in seconds, with that of children that have ended: scripts start programs. */
    public static double cpuSeconds(long pid) {
        if (!HAS_PROC) {
            return PortableUsage.cpuSeconds(pid);
        }
        return seconds(read(pid, "stat"), SYSTEM_TIME_OF_CHILDREN);
    }

    /** The part of that time in a JVM's compiler threads that still exist; NaN without {@link #HAS_PROC}. */
    public static double compilerSeconds(long pid) {
        double seconds = HAS_PROC ? 0 : Double.NaN;
        for (String thread : Objects.requireNonNullElse(new File("/proc/" + pid + "/task").list(), new String[0])) {
            try {
                String stat = read(pid, "task/" + thread + "/stat");
                seconds += COMPILER_THREAD.matcher(stat).find() ? seconds(stat, SYSTEM_TIME) : 0;
            } catch (UncheckedIOException exited) {
                // Other threads come and go.
            }
        }
        return seconds;
    }

    private static double seconds(String stat, int lastField) {
        String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ");
        return IntStream.rangeClosed(USER_TIME, lastField)
                        .mapToLong(field -> Long.parseLong(fields[field]))
                        .sum()
                / TICKS_PER_SECOND;
    }

    /** The same for several processes together. */
    public static double cpuSeconds(List<Long> pids) {
        return pids.stream().mapToDouble(ProcessUsage::cpuSeconds).sum();
    }

    /** Resident memory in bytes. */
    public static long residentBytes(long pid) {
        return HAS_PROC ? 1024 * number(read(pid, "status"), "VmRSS:") : PortableUsage.residentBytes(pid);
    }

    /** Bytes that the process has caused to be written to storage so far, also through mapped files. Needs {@link #HAS_PROC}. */
    public static long writtenBytes(long pid) {
        return number(read(pid, "io"), "write_bytes:");
    }

    /** Bytes that the process has read from a device so far, also through mapped files; NaN without {@link #HAS_PROC}. */
    public static double readBytes(long pid) {
        return HAS_PROC ? number(read(pid, "io"), "read_bytes:") : Double.NaN;
    }

    /** Resident bytes without a file behind them, such as heaps and stacks. The system can reclaim the others. Needs {@link #HAS_PROC}. */
    public static long anonymousBytes(long pid) {
        return 1024 * number(read(pid, "status"), "RssAnon:");
    }

    /** The number in the line that begins with the name. */
    private static long number(String file, String name) {
        return file.lines()
                .filter(line -> line.startsWith(name))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .findFirst()
                .orElse(0);
    }

    private static String read(long pid, String file) {
        try {
            return Files.readString(Path.of("/proc/" + pid + "/" + file));
        } catch (IOException gone) {
            throw new UncheckedIOException("process " + pid + " cannot be looked at", gone);
        }
    }
}
