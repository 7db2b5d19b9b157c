package io.kvorum.spi.volume;

import java.io.IOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Looks up open files in Linux's {@code /proc}, without opening them. Finds nothing on other systems, or without permission. */
final class ProcessFiles {
    private ProcessFiles() {}

    /**
     * The {@code fdinfo} entries of a process's descriptors for a file.
     *
     * @param process a process ID, or {@code self}
     */
    static List<Path> descriptors(String process, Path file) {
        List<Path> found = new ArrayList<>();
        try (DirectoryStream<Path> links = Files.newDirectoryStream(Path.of("/proc", process, "fd"))) {
            Path name = file.toRealPath().getFileName();
            for (Path link : links) {
                try {
                    // The name comes first, because any other file may be on a network file system that hangs.
                    if (Files.readSymbolicLink(link).endsWith(name) && Files.isSameFile(link, file)) {
                        found.add(Path.of("/proc", process, "fdinfo").resolve(link.getFileName()));
                    }
                } catch (IOException closed) {
                    // The process has closed this descriptor meanwhile.
                }
            }
        } catch (IOException | DirectoryIteratorException | SecurityException invisible) {
            // The operating system's lock decides alone.
        }
        return found;
    }

    /** Whether the kernel confirms that a descriptor holds a lock. */
    static boolean holdsLock(Path descriptor) {
        try {
            return Files.readString(descriptor).contains("lock:");
        } catch (IOException unknown) {
            return false;
        }
    }
}
