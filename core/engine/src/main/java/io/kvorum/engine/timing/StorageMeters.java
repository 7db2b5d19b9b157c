package io.kvorum.engine.timing;

import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import java.util.concurrent.atomic.AtomicInteger;

/** The metrics of a storage: one set for each method, and etcd's metrics of its backend. */
final class StorageMeters {
    final DataMeter apply;
    final CallTimer flush;
    final CallTimer flushCall;
    final DataMeter get;
    final DataMeter getAll;
    final TimedCursor.Scans scans;
    final CallTimer snapshot;
    final DataMeter snapshotGet;
    final TimedCursor.Scans snapshotScans;
    final CallTimer snapshotClose;
    final DataMeter load;
    final CallTimer install;
    final DataMeter replaceAll;
    final CallTimer imageOpen;
    final CallTimer imageMeasure;
    final DataMeter imageRead;
    final CallTimer imageLoad;
    final CallTimer defragment;
    final CallTimer stats;
    final CallTimer snapshotLifetime;
    final CallTimer etcdDefragment;
    final AtomicInteger openSnapshots = new AtomicInteger();
    final AtomicInteger defragmenting = new AtomicInteger();

    StorageMeters(NodeRuntime runtime) {
        apply = data(runtime, "apply");
        flush = timer(runtime, "flush");
        flushCall = timer(runtime, "flush_call");
        get = data(runtime, "get");
        getAll = data(runtime, "get_all");
        scans = new TimedCursor.Scans(data(runtime, "scan"));
        snapshot = timer(runtime, "snapshot");
        snapshotGet = data(runtime, "snapshot_get");
        snapshotScans = new TimedCursor.Scans(data(runtime, "snapshot_scan"));
        snapshotClose = timer(runtime, "snapshot_close");
        load = data(runtime, "load");
        install = timer(runtime, "install");
        replaceAll = data(runtime, "replace_all");
        imageOpen = timer(runtime, "image_open");
        imageMeasure = timer(runtime, "image_measure");
        imageRead = data(runtime, "image_read");
        imageLoad = timer(runtime, "image_load");
        defragment = timer(runtime, "defragment");
        stats = timer(runtime, "stats");

        Metrics metrics = runtime.metrics();
        snapshotLifetime = new CallTimer(
                runtime.clock(),
                metrics.histogram(
                        "etcd_disk_backend_snapshot_duration_seconds",
                        "Time for which a storage snapshot stayed open.",
                        Metrics.doublingBuckets(0.01, 17)));
        etcdDefragment = new CallTimer(
                runtime.clock(),
                metrics.histogram(
                        "etcd_disk_backend_defrag_duration_seconds",
                        "Time to defragment the storage.",
                        Metrics.doublingBuckets(0.1, 13)));
        metrics.gauge(
                "etcd_disk_defrag_inflight",
                "1 while the storage is being defragmented, 0 otherwise.",
                () -> Math.min(1, defragmenting.get()));
        metrics.gauge(
                "etcd_mvcc_db_open_read_transactions",
                "Storage cursors and snapshots that are open.",
                () -> scans.openCursors() + openSnapshots.get());
    }

    private static CallTimer timer(NodeRuntime runtime, String method) {
        String help = "Duration of calls to the storage plug-in, by method.";
        return new CallTimer(
                runtime.clock(),
                runtime.metrics()
                        .histogram(
                                "kvorum_storage_call_duration_seconds", help, CallTimer.buckets(), "method", method));
    }

    private static DataMeter data(NodeRuntime runtime, String method) {
        String rows = "Rows written to or read from the storage plug-in, by method.";
        String bytes = "Bytes of keys and values written to or read from the storage plug-in, by method.";
        return new DataMeter(
                timer(runtime, method),
                runtime.metrics().counter("kvorum_storage_rows_total", rows, "method", method),
                runtime.metrics().counter("kvorum_storage_bytes_total", bytes, "method", method));
    }
}
