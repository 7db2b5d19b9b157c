package io.kvorum.server.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.Metrics;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.OS;

final class NodeMetricsTest {
    private final NodeMetrics metrics = new NodeMetrics(SystemClock.INSTANCE);

    @Test
    void boundsAreWrittenAsPrometheusClientsWriteThem() {
        double[] bounds = {5e-5, 1e-4, 0.25, 2, 524_288, 1_048_576, 1e10};
        metrics.histogram("sizes", "Sizes.", bounds).observe(1);
        assertThat(metrics.exposition().lines().filter(line -> line.startsWith("sizes_bucket")))
                .containsExactly(
                        "sizes_bucket{le=\"5e-05\"} 0",
                        "sizes_bucket{le=\"0.0001\"} 0",
                        "sizes_bucket{le=\"0.25\"} 0",
                        "sizes_bucket{le=\"2\"} 1",
                        "sizes_bucket{le=\"524288\"} 1",
                        "sizes_bucket{le=\"1.048576e+06\"} 1",
                        "sizes_bucket{le=\"1e+10\"} 1",
                        "sizes_bucket{le=\"+Inf\"} 1");
    }

    @Test
    void namesComeOutAsGiven() {
        metrics.gauge("etcd_server_proposals_committed_total", "The committed index.", () -> 7);
        metrics.counter("etcd_server_health_success", "Successful health checks.")
                .increment();
        metrics.counter("etcd_server_leader_changes_seen_total", "Leader changes.")
                .add(2);
        metrics.gauge("etcd_debugging_mvcc_keys_total", "Keys.", () -> 3);
        assertThat(metrics.exposition())
                .contains("# TYPE etcd_server_proposals_committed_total gauge\n"
                        + "etcd_server_proposals_committed_total 7\n")
                .contains("# HELP etcd_server_health_success Successful health checks.\n"
                        + "# TYPE etcd_server_health_success counter\netcd_server_health_success 1\n")
                .contains("etcd_server_leader_changes_seen_total 2\n")
                .contains("# TYPE etcd_debugging_mvcc_keys_total gauge\netcd_debugging_mvcc_keys_total 3\n");
    }

    @Test
    void histogramsHaveCumulativeBuckets() {
        Metrics.Histogram histogram = metrics.histogram(
                "etcd_disk_wal_fsync_duration_seconds", "Log sync latency.", Metrics.doublingBuckets(0.001, 14));
        histogram.observe(0.0005);
        histogram.observe(0.001);
        histogram.observe(0.0015);
        histogram.observe(100);
        assertThat(metrics.exposition())
                .contains("# TYPE etcd_disk_wal_fsync_duration_seconds histogram\n")
                .contains("etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.001\"} 2\n")
                .contains("etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.002\"} 3\n")
                .contains("etcd_disk_wal_fsync_duration_seconds_bucket{le=\"8.192\"} 3\n")
                .contains("etcd_disk_wal_fsync_duration_seconds_bucket{le=\"+Inf\"} 4\n")
                .contains("etcd_disk_wal_fsync_duration_seconds_sum 100.003\n")
                .contains("etcd_disk_wal_fsync_duration_seconds_count 4\n");
    }

    @Test
    void labelsStandInTheOrderOfTheirNamesAndAreEscaped() {
        metrics.counter("grpc_server_handled_total", "Calls.", "grpc_type", "unary", "grpc_code", "O\"K\n")
                .add(5);
        assertThat(metrics.exposition())
                .contains("grpc_server_handled_total{grpc_code=\"O\\\"K\\n\",grpc_type=\"unary\"} 5\n");
    }

    @Test
    void thePageIsSortedByNamesAndLabelsInWhateverOrderTheyCame() {
        for (String name : new String[] {"z_total", "a_total", "m_total"}) {
            metrics.counter(name, "Calls.", "y", "1", "x", "2").increment();
            metrics.counter(name, "Calls.", "x", "10", "y", "1").increment();
            metrics.counter(name, "Calls.", "x", "2", "y", "1").increment();
        }
        assertThat(metrics.exposition().lines().filter(line -> !line.startsWith("#")))
                .containsExactly(
                        "a_total{x=\"10\",y=\"1\"} 1",
                        "a_total{x=\"2\",y=\"1\"} 2",
                        "m_total{x=\"10\",y=\"1\"} 1",
                        "m_total{x=\"2\",y=\"1\"} 2",
                        "z_total{x=\"10\",y=\"1\"} 1",
                        "z_total{x=\"2\",y=\"1\"} 2");
    }

    @Test
    void askingAgainGivesTheSameMeterAndAnotherTypeIsRefused() {
        metrics.counter("a_total", "A.", "x", "1").increment();
        metrics.counter("a_total", "A.", "x", "1").increment();
        assertThat(metrics.exposition()).contains("a_total{x=\"1\"} 2\n");
        assertThatThrownBy(() -> metrics.gauge("a_total", "A.", () -> 1))
                .hasMessageContaining("already registered as a counter");
    }

    @Test
    void theProcessShowsItself() {
        assumeTrue(ProcessHandle.current().info().startInstant().isPresent(), "on Linux, the JDK needs /proc for this");
        try (ThreadedNodeRuntime runtime = new ThreadedNodeRuntime(Path.of("unused"), 2)) {
            ProcessMetrics.register(runtime);
            assertThat(runtime.metrics().exposition())
                    .containsPattern(
                            "process_resident_memory_bytes " + (OS.LINUX.isCurrentOs() ? "[1-9]\\d+\n" : "NaN"))
                    .containsPattern("process_cpu_seconds_total \\d")
                    .containsPattern("process_open_fds [1-9]")
                    .containsPattern("process_max_fds [1-9]")
                    .containsPattern("process_start_time_seconds [1-9]");
        }
    }

    @Test
    void theJvmShowsItself() {
        try (ThreadedNodeRuntime runtime = new ThreadedNodeRuntime(Path.of("unused"), 2)) {
            JvmMetrics.register(runtime);
            assertThat(runtime.metrics().exposition())
                    .containsPattern("jvm_memory_used_bytes\\{area=\"heap\"} [1-9]")
                    .containsPattern("jvm_memory_committed_bytes\\{area=\"nonheap\"} [1-9]")
                    .containsPattern("jvm_memory_max_bytes\\{area=\"heap\"} [1-9]")
                    .containsPattern("jvm_gc_collections_total \\d")
                    .containsPattern("jvm_gc_seconds_total \\d")
                    .containsPattern("jvm_threads_current [1-9]");
        }
    }

    @Test
    void lanesShowWhatTheyDoAndWhatTheyRefuse() throws Exception {
        Metrics shown;
        try (ThreadedNodeRuntime runtime = new ThreadedNodeRuntime(Path.of("unused"), 2)) {
            shown = runtime.metrics();
            Lane lane = runtime.lane("narrow", 1);
            CountDownLatch begun = new CountDownLatch(1);
            CompletableFuture<Void> end = new CompletableFuture<>();
            lane.offer(() -> {
                begun.countDown();
                end.join();
            });
            begun.await();
            assertThat(lane.offer(() -> {})).isTrue();
            assertThat(lane.offer(() -> {})).isFalse();
            assertThat(shown.exposition())
                    .contains("kvorum_lane_refused_total{lane=\"narrow\"} 1\n")
                    .contains("kvorum_lane_busy_seconds_total{lane=\"narrow\"} 0\n");
            end.complete(null);
            runtime.close(Duration.ofMinutes(1));
        }
        assertThat(shown.exposition()).doesNotContain("kvorum_lane_busy_seconds_total{lane=\"narrow\"} 0\n");
    }
}
