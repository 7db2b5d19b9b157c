package io.kvorum.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.server.process.PackagedServer;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A small run of {@code benchmarks/kubernetes} on the packaged server with its default storage. */
final class KubernetesBenchmarkIT {
    private static final int LIMIT_SECONDS = 300;

    @Test
    void theToolStartsMeasuresAndRestartsAServer(@TempDir Path directory) throws Exception {
        PackagedServer.require();
        Path log = directory.resolve("benchmark.log");
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        "../benchmarks/target/classes" + File.pathSeparator + "../benchmarks/target/lib/*",
                        "io.kvorum.benchmarks.kubernetes.KubernetesBenchmark",
                        "--kvorum=" + PackagedServer.HOME.resolve("bin/kvorum"),
                        "--directory=" + directory,
                        "--output=" + directory,
                        "--nodes=20",
                        "--store-gigabytes=0.01",
                        "--seconds=1",
                        "--compaction-interval=0.5")
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(PackagedServer.VARIABLES);
        Process process = builder.start();
        if (!process.waitFor(LIMIT_SECONDS, TimeUnit.SECONDS)) {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
        assertThat(process.waitFor()).as(Files.readString(log)).isZero();

        assertThat(directory.resolve("report.md"))
                .content(UTF_8)
                .contains("kvorum: every watcher saw every revision")
                .contains("slowest paged list", "slowest streamed list", "keys-only scan", "bytes written to disk")
                .contains("size on disk", "resident memory", "longest JVM pause", "restart after a kill");
        assertThat(directory.resolve("plots.svg")).isNotEmptyFile();
    }
}
