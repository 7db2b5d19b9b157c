package io.kvorum.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.benchmarks.compare.FirstMinutes.Scenario;
import io.kvorum.benchmarks.compare.SettledClusters.Selectable;
import io.kvorum.benchmarks.result.Comparison;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class EtcdBenchmarkTest {
    @Test
    void theLastReportIsReadWithItsErrors() {
        String output = """
                Summary:
                  Requests/sec:\t200
                Summary:
                  Slowest:\t0.5 secs.
                  Requests/sec:\t1.5e+06
                Response time histogram:
                  0.001 [70]\t|
                Latency distribution:
                  50% in 0.002 secs.
                  99% in 0.25 secs.
                  99.9% in 0.4 secs.
                Error distribution:
                  [3]\tetcdserver: request timed out
                  [4]\tetcdserver: too many requests
                """;
        assertThat(EtcdBenchmark.parse(output))
                .isEqualTo(Map.of(
                        Figure.RATE,
                        1.5e6,
                        Figure.P50,
                        2.0,
                        Figure.P99,
                        250.0,
                        Figure.SLOWEST,
                        500.0,
                        Figure.FAILURES,
                        7.0));
    }

    @Test
    void aRunWithoutASuccessfulRequestIsAnError() {
        assertThatThrownBy(() -> EtcdBenchmark.parse("Error distribution:\n  [9]\tpermission denied"))
                .hasMessageContainingAll("no successful request", "permission denied");
    }

    @Test
    @Tag("slow")
    void theRealProgramRunsEachKindOfLoad(@TempDir Path directory) throws Exception {
        String etcd = System.getProperty("kvorum.etcd37", "");
        Path program = Path.of(etcd).resolveSibling("benchmark");
        assumeTrue(Files.isExecutable(program), "needs -Dkvorum.etcd37 with etcd's benchmark in the same folder");
        ServerCommand server = new ServerCommand("etcd", 1, ServerCommand.memberWords(List.of(etcd), ""), directory);
        Trial trial = new FirstMinutes(
                new EtcdBenchmark(program.toString(), 100, 0.005),
                List.of(Scenario.KEEP_ALIVES, Scenario.WATCHES, Scenario.CLUSTER_TLS));

        assertThat(trial.measure(server, new PrintWriter(new StringWriter())))
                .hasSize(3)
                .allSatisfy(result -> {
                    assertThat(result.figures())
                            .containsKeys(Figure.SLOWEST, Figure.CPU)
                            .containsEntry(Figure.FAILURES, 0.0);
                    assertThat(result.figures().get(Figure.RATE)).isPositive();
                });
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    @Tag("deep")
    void settledClustersAreMeasuredAlsoBehindDelays(@TempDir Path directory) throws Exception {
        String etcd = System.getProperty("kvorum.etcd37", "");
        Path program = Path.of(etcd).resolveSibling("benchmark");
        assumeTrue(Files.isExecutable(program), "needs -Dkvorum.etcd37 with etcd's benchmark in the same folder");
        ServerCommand server = new ServerCommand("etcd", 1, ServerCommand.memberWords(List.of(etcd), ""), directory);
        SettledClusters clusters = new SettledClusters(
                new EtcdBenchmark(program.toString(), 100, 0.004),
                EnumSet.complementOf(EnumSet.of(SettledClusters.Selectable.NEAR_READS)),
                new PrintWriter(new StringWriter()));

        Comparison comparison = clusters.run(
                List.of(server), List.of(SettledClusters.Network.PLAIN, SettledClusters.Network.DELAYED), 1);

        for (String workload : List.of(
                Selectable.PUTS.title,
                Selectable.PACED_PUTS.title,
                Selectable.WATCHES.title,
                Selectable.FAR_READS.title)) {
            assertThat(comparison.rounds(workload, "etcd", Figure.FAILURES))
                    .as(workload)
                    .containsExactly(0.0);
        }
        assertThat(comparison.rounds(Selectable.NEAR_READS.title, "etcd", Figure.FAILURES))
                .isEmpty();
        assertThat(directory).isEmptyDirectory();
    }
}
