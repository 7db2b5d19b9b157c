package io.kvorum.ctl.top;

import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.ctl.metrics.Histogram;
import io.kvorum.ctl.metrics.MetricsPage;
import java.util.EnumMap;
import java.util.Map;

/**
 * A member's status and metrics at one time.
 *
 * @param at the local {@code System.nanoTime()}
 */
record MemberSample(long at, StatusResponse status, MetricsPage page) {
    private static final double SECOND = 1_000_000_000;
    private static final String[] KEEP_ALIVE = {"grpc_method=\"LeaseKeepAlive\""};
    private static final String[] STREAM = {"grpc_type=\"bidi_stream\""};

    /**
     * Computes the current values.
     *
     * @param before the previous sample, the baseline for rates
     * @param early an older sample, the baseline for latencies; the longer interval smooths them
     */
    Map<Measure, Double> values(MemberSample before, MemberSample early) {
        Map<Measure, Double> values = new EnumMap<>(Measure.class);
        values.put(Measure.PUTS, calls("Put", before));
        values.put(Measure.RANGES, calls("Range", before));
        values.put(Measure.TRANSACTIONS, calls("Txn", before));
        values.put(Measure.EVENTS, rate("etcd_debugging_mvcc_events_total", before));
        values.put(Measure.KEEP_ALIVES, rate("grpc_server_msg_received_total", before, KEEP_ALIVE));
        latencies(
                values,
                early,
                "grpc_server_handling_seconds",
                Measure.REQUEST_P50,
                Measure.REQUEST_P99,
                "grpc_type=\"unary\"");
        latencies(values, early, "etcd_disk_wal_fsync_duration_seconds", Measure.SYNC_P50, Measure.SYNC_P99);
        latencies(values, early, "etcd_disk_backend_commit_duration_seconds", Measure.COMMIT_P50, Measure.COMMIT_P99);
        values.put(Measure.DB_SIZE, (double) status.getDbSize());
        values.put(Measure.DB_IN_USE, (double) status.getDbSizeInUse());
        values.put(Measure.WATCHERS, page.sum("etcd_debugging_mvcc_watcher_total"));
        values.put(Measure.CLIENTS, clients());
        values.put(Measure.BEHIND, (double) (status.getRaftIndex() - status.getRaftAppliedIndex()));
        values.put(Measure.MEMORY, page.sum("process_resident_memory_bytes"));
        values.put(Measure.CPU, rate("process_cpu_seconds_total", before) * 100);
        values.values().removeIf(value -> value.isNaN());
        return values;
    }

    private void latencies(
            Map<Measure, Double> values, MemberSample early, String name, Measure p50, Measure p99, String... labels) {
        Histogram recent = page.histogram(name, labels).since(early.page.histogram(name, labels));
        values.put(p50, recent.quantile(0.5));
        values.put(p99, recent.quantile(0.99));
    }

    private double calls(String method, MemberSample before) {
        return rate(
                "grpc_server_handled_total",
                before,
                "grpc_method=\"" + method + "\"",
                "grpc_service=\"etcdserverpb.KV\"");
    }

    private double rate(String name, MemberSample before, String... labels) {
        double now = page.sum(name, labels);
        double then = before.page.sum(name, labels);
        if (Double.isNaN(now) || at == before.at) {
            return Double.NaN;
        }
        // The counters of a restarted member begin at zero.
        double increase = Double.isNaN(then) || then > now ? now : now - then;
        return increase / ((at - before.at) / SECOND);
    }

    /** etcd does not count connections. The closest approximation is the number of open watch and lease streams. */
    private double clients() {
        double connections = page.sum("kvorum_client_connections");
        return Double.isNaN(connections)
                ? page.sum("grpc_server_started_total", STREAM) - page.sum("grpc_server_handled_total", STREAM)
                : connections;
    }
}
