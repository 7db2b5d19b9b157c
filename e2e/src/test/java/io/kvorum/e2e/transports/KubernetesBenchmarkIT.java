package io.kvorum.e2e.transports;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.BenchmarkTool;
import io.kvorum.e2e.fixtures.PackagedServer;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A small run of {@code benchmarks/kubernetes} on the packaged server with its default storage. */
@Tag("deep")
final class KubernetesBenchmarkIT {
    @Test
    void theToolStartsMeasuresAndRestartsAServer(@TempDir Path directory) throws Exception {
        Path output = directory.resolve("with space");
        BenchmarkTool.run(
                directory,
                "kubernetes.KubernetesBenchmark",
                "--kvorum=" + PackagedServer.HOME.resolve("bin/kvorum"),
                "--directory=" + directory,
                "--output=" + output,
                "--nodes=20",
                "--store-gigabytes=0.01",
                "--seconds=1",
                "--compaction-interval=0.5");

        assertThat(output.resolve("report.md"))
                .content(UTF_8)
                .contains("kvorum: every watcher saw every revision")
                .contains("slowest paged list", "slowest streamed list", "keys-only scan", "bytes written to disk")
                .contains(
                        "load of a warm member",
                        "size on disk",
                        "resident memory",
                        "longest JVM pause",
                        "CPU time of the server per write",
                        "restart after a kill");
        assertThat(output.resolve("plots.svg")).isNotEmptyFile();
        assertThat(output).isDirectoryContaining("glob:**/kvorum-jvm-*.log");
    }
}
