package io.kvorum.testing;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds the process at the other end of a loopback connection, from what Linux shows under {@code /proc}. All members
 * connect from the same address, so this is the only way to tell them apart from outside.
 */
final class SocketOwners {
    private static final int UNKNOWN_PROCESS = -1;
    private static final int LOCAL_ADDRESS = 1;
    private static final int REMOTE_ADDRESS = 2;
    private static final int INODE = 9;

    /** Reading a table is not atomic, and can miss a socket while others are closed. */
    private static final int READS_MAX = 3;

    private SocketOwners() {}

    /** Whether this system shows which process owns a connection. */
    static boolean areKnown() {
        return Files.isReadable(Path.of("/proc/net/tcp"));
    }

    /**
     * The process that connects from one port to another; -1 if it cannot be determined. The local port alone is ambiguous, because Linux
     * reuses it for other destinations.
     */
    static long processOf(int localPort, int remotePort) {
        try {
            Set<String> links = new HashSet<>();
            for (int read = 0; read < READS_MAX && links.isEmpty(); read++) {
                for (String table : List.of("/proc/net/tcp", "/proc/net/tcp6")) {
                    collect(Path.of(table), localPort, remotePort, links);
                }
            }
            return links.isEmpty() ? UNKNOWN_PROCESS : holderOf(links);
        } catch (IOException | DirectoryIteratorException unreadable) {
            return UNKNOWN_PROCESS;
        }
    }

    private static void collect(Path table, int localPort, int remotePort, Set<String> links) throws IOException {
        if (!Files.exists(table)) {
            return;
        }
        String local = String.format(":%04X", localPort);
        String remote = String.format(":%04X", remotePort);
        for (String line : Files.readAllLines(table)) {
            String[] fields = line.strip().split("\\s+");
            if (fields.length > INODE
                    && fields[LOCAL_ADDRESS].endsWith(local)
                    && fields[REMOTE_ADDRESS].endsWith(remote)
                    && !fields[INODE].equals("0")) {
                links.add("socket:[" + fields[INODE] + "]");
            }
        }
    }

    private static long holderOf(Set<String> links) throws IOException {
        try (DirectoryStream<Path> processes = Files.newDirectoryStream(Path.of("/proc"), "[0-9]*")) {
            for (Path process : processes) {
                if (holds(process.resolve("fd"), links)) {
                    return Long.parseLong(process.getFileName().toString());
                }
            }
        }
        return UNKNOWN_PROCESS;
    }

    private static boolean holds(Path descriptors, Set<String> links) {
        try (DirectoryStream<Path> all = Files.newDirectoryStream(descriptors)) {
            for (Path descriptor : all) {
                if (links.contains(target(descriptor))) {
                    return true;
                }
            }
        } catch (IOException | DirectoryIteratorException goneOrNotOurs) {
            return false;
        }
        return false;
    }

    /** Empty if the descriptor has just been closed, so that the search continues with the others. */
    private static String target(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString();
        } catch (IOException closed) {
            return "";
        }
    }
}
