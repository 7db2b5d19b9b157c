package io.kvorum.engine.snapshot;

import io.kvorum.spi.consensus.SnapshotProgress;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import java.time.Duration;
import java.util.function.Supplier;

/** The metrics of the snapshots that this member receives. Any thread. */
final class ReceptionMeters {
    private final Clock clock;
    private final Metrics.Histogram receptions;
    private final Metrics.Histogram syncs;

    ReceptionMeters(NodeRuntime runtime, Supplier<SnapshotProgress> progress) {
        this.clock = runtime.clock();
        Metrics metrics = runtime.metrics();
        this.receptions = metrics.histogram(
                "etcd_snap_db_save_total_duration_seconds",
                "Time from the first byte of a received snapshot until it is loaded and verified.",
                Metrics.doublingBuckets(0.1, 10));
        this.syncs = metrics.histogram(
                "etcd_snap_db_fsync_duration_seconds",
                "Time from the last byte of a received snapshot until it is durable.",
                Metrics.doublingBuckets(0.001, 14));
        metrics.gauge(
                "kvorum_snapshot_receive_bytes",
                "Bytes received of the snapshot that is arriving; 0 if there is none.",
                () -> progress.get().bytes());
        metrics.gauge(
                "kvorum_snapshot_receive_size_bytes",
                "Size of the snapshot that is arriving; 0 if there is none.",
                () -> progress.get().totalBytes());
        metrics.gauge(
                "kvorum_snapshot_receive_remaining_seconds",
                "Estimated time until the snapshot has arrived; 0 if there is none.",
                () -> progress.get().remaining().orElse(Duration.ZERO).toMillis() / 1e3);
    }

    /** Records a snapshot that is loaded and verified. The time since its last byte was spent making the rows durable. */
    void loaded(long firstByteNanoseconds, long lastByteNanoseconds) {
        long now = clock.nanoseconds();
        receptions.observe((now - firstByteNanoseconds) / 1e9);
        syncs.observe((now - lastByteNanoseconds) / 1e9);
    }
}
