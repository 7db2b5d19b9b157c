package io.kvorum.e2e;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.server.process.PackagedServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A small run of {@code benchmarks/kubernetes} on the packaged server with its default storage. */
final class KubernetesBenchmarkIT {
    @Test
    void theToolStartsMeasuresAndRestartsAServer(@TempDir Path directory) throws Exception {
        BenchmarkTool.run(
                directory,
                "kubernetes.KubernetesBenchmark",
                "--kvorum=" + PackagedServer.HOME.resolve("bin/kvorum"),
                "--directory=" + directory,
                "--output=" + directory,
                "--nodes=20",
                "--store-gigabytes=0.01",
                "--seconds=1",
                "--compaction-interval=0.5");

        assertThat(directory.resolve("report.md"))
                .content(UTF_8)
                .contains("kvorum: every watcher saw every revision")
                .contains("slowest paged list", "slowest streamed list", "keys-only scan", "bytes written to disk")
                .contains("size on disk", "resident memory", "longest JVM pause", "restart after a kill");
        assertThat(directory.resolve("plots.svg")).isNotEmptyFile();
    }
}
