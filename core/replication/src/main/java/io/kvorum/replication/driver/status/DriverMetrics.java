package io.kvorum.replication.driver.status;

import io.kvorum.spi.runtime.Metrics;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntSupplier;

/** What this algorithm measures, under etcd's names. */
public final class DriverMetrics {
    public final Metrics.Counter droppedMessages;
    public final Metrics.Counter refusedMessages;
    public final Metrics.Counter droppedPromises;
    public final Metrics.Counter lateHeartbeats;
    public final LongAdder logBytes = new LongAdder();
    public final Metrics.Histogram syncSeconds;
    public final Metrics.Histogram writeSeconds;

    private final Metrics metrics;
    private final String prefix;

    public DriverMetrics(String protocol, Metrics metrics, DriverStatus status) {
        this.metrics = metrics;
        this.prefix = "kvorum_" + protocol.replace('-', '_') + "_";
        droppedMessages = metrics.counter(
                prefix + "messages_dropped_total", "Number of peer messages dropped because the queue was full.");
        refusedMessages = metrics.counter(
                prefix + "messages_refused_total",
                "Number of peer messages dropped as invalid, because no correct member could have sent them.");
        droppedPromises = metrics.counter(
                prefix + "promises_dropped_total",
                "Number of votes and acknowledgements dropped because too many were waiting for the log.");
        lateHeartbeats = metrics.counter(
                "etcd_server_heartbeat_send_failures_total", "Heartbeats that this member sent late as the leader.");
        // A gauge, although it only grows: that is its type in etcd.
        metrics.gauge(
                "etcd_disk_wal_write_bytes_total",
                "Bytes appended to the write-ahead log since startup.",
                logBytes::sum);
        syncSeconds = metrics.histogram(
                "etcd_disk_wal_fsync_duration_seconds",
                "Time to sync the write-ahead log to disk.",
                Metrics.doublingBuckets(0.001, 14));
        writeSeconds = metrics.histogram(
                "etcd_disk_wal_write_duration_seconds",
                "Time to append to the write-ahead log, without the sync.",
                Metrics.doublingBuckets(0.001, 14));
        metrics.gauge(
                "etcd_server_proposals_committed_total",
                "Index of the last log entry that this member knows to be committed.",
                status::commitIndex);
        // A gauge, so that the lane that ticks is the only writer.
        metrics.gauge(
                prefix + "ticks_total",
                "Number of heartbeat intervals (ticks) counted by this member's timer.",
                status::ticks);
        metrics.gauge(
                prefix + "leader_wait_ticks",
                "Heartbeat intervals from the last message of the previous leader, or from startup, until"
                        + " the current leader was known.",
                status::leaderWaitTicks);
        metrics.gauge(
                prefix + "pending_bytes",
                "Size of the entries in memory that have not been delivered to the state machine yet.",
                status::pendingBytes);
        metrics.gauge(
                prefix + "log_lacks_space",
                "1 if the log has no space for client commands, 0 otherwise.",
                () -> status.troubles().logLacksSpace() ? 1 : 0);
        metrics.gauge(
                prefix + "log_stalled",
                "1 if the log has pending writes but completed no sync for an election timeout, 0 otherwise.",
                () -> status.troubles().logStalled() ? 1 : 0);
        metrics.gauge(
                prefix + "members_silent",
                "On the leader: number of members that have not responded for three election timeouts.",
                () -> status.troubles().silent().size());
        metrics.gauge(
                prefix + "members_behind",
                "On the leader: number of members that are far behind and not catching up.",
                () -> status.troubles().behind().size());
    }

    /** What waits in a bounded queue. */
    public void queue(String name, String content, IntSupplier size) {
        metrics.gauge(prefix + name, content, size::getAsInt);
    }
}
