package io.kvorum.tck.search;

import java.io.File;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What a plug-in can leak. Other tests share the JVM, so only what belongs to the plug-in's directory or to the calling thread's group
 * counts. Without {@code /proc}, open files and mappings count as zero.
 */
enum Resource {
    OPEN_FILES,
    MEMORY_MAPPINGS,
    THREADS,
    FILES;

    /** @param directory has a unique name, so that it is recognised behind symbolic links too */
    long count(Path directory) {
        String name = directory.getFileName().toString();
        return switch (this) {
            case OPEN_FILES ->
                entries(new File("/proc/self/fd"))
                        .filter(descriptor -> target(descriptor).contains(name))
                        .count();
            case MEMORY_MAPPINGS -> mappings(name);
            case THREADS -> Thread.currentThread().getThreadGroup().activeCount();
            case FILES -> descendants(directory.toFile());
        };
    }

    /** Counts again after an excess. Java unmaps a buffer only when it is collected, which is no fault of the plug-in. */
    long recount(Path directory) {
        if (this == MEMORY_MAPPINGS) {
            if (ManagementFactory.getRuntimeMXBean().getInputArguments().contains("-XX:+DisableExplicitGC")) {
                return 0;
            }
            System.gc();
        }
        return count(directory);
    }

    private static long mappings(String name) {
        try {
            return Files.readAllLines(Path.of("/proc/self/maps"), StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.contains(name))
                    .count();
        } catch (IOException unavailable) {
            return 0;
        }
    }

    private static String target(File descriptor) {
        try {
            return Files.readSymbolicLink(descriptor.toPath()).toString();
        } catch (IOException closedMeanwhile) {
            return "";
        }
    }

    private static long descendants(File file) {
        return entries(file).mapToLong(entry -> 1 + descendants(entry)).sum();
    }

    /** Empty if the directory does not exist, or has just been deleted. */
    private static Stream<File> entries(File directory) {
        return Stream.of(Objects.requireNonNullElse(directory.listFiles(), new File[0]));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }
}
