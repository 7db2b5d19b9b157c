package io.kvorum.benchmarks.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;

/** Measures a directory's disk usage with {@code du}, because the length of a log file overstates its content. */
final class DiskUsage {
    private DiskUsage() {}

    static long bytes(Path directory) {
        try {
            Process du = new ProcessBuilder("du", "-sk", directory.toString())
                    .redirectError(ProcessBuilder.Redirect.DISCARD)
                    .start();
            String output = new String(du.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            // The exit status is ignored: du reports an error if files are deleted during the scan.
            return Long.parseLong(output.split("\\s", 2)[0]) * 1024;
        } catch (IOException | NumberFormatException unknown) {
            throw new IllegalStateException("du does not count " + directory, unknown);
        }
    }
}
