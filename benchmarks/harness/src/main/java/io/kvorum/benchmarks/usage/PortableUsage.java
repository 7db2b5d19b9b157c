package io.kvorum.benchmarks.usage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;

/** A process's usage on systems without {@code /proc}, such as macOS. A figure that the system does not report is zero. */
final class PortableUsage {
    private PortableUsage() {}

    static double cpuSeconds(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .map(time -> time.toNanos() / 1e9)
                .orElse(0.0);
    }

    /** The JDK has no interface for this, so it comes from {@code ps}, in KiB. */
    static long residentBytes(long pid) {
        ProcessBuilder ps = new ProcessBuilder("ps", "-o", "rss=", "-p", Long.toString(pid))
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        try (var output = ps.start().getInputStream()) {
            return Long.parseLong(new String(output.readAllBytes(), StandardCharsets.US_ASCII).strip()) * 1024;
        } catch (IOException | NumberFormatException unknown) {
            return 0;
        }
    }
}
