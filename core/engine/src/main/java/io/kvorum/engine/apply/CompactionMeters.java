package io.kvorum.engine.apply;

import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.Metrics.Histogram;
import io.kvorum.spi.runtime.NodeRuntime;

/** How long the removal of compacted revisions takes, and makes writes wait, under etcd's names. Apply lane. */
final class CompactionMeters {
    private static final double NANOSECONDS_PER_MILLISECOND = 1e6;

    private final Clock clock;
    private final Histogram totals;
    private final Histogram indexPauses;
    private final Histogram pauses;
    private long begun;
    private volatile long endedSeconds;

    CompactionMeters(NodeRuntime runtime) {
        clock = runtime.clock();
        Metrics metrics = runtime.metrics();
        totals = metrics.histogram(
                "etcd_debugging_mvcc_db_compaction_total_duration_milliseconds",
                "Time to remove all revisions that a compaction discards.",
                Metrics.doublingBuckets(100, 14));
        indexPauses = metrics.histogram(
                "etcd_debugging_mvcc_index_compaction_pause_duration_milliseconds",
                "Time for which a compaction step in the key index delayed writes.",
                Metrics.doublingBuckets(0.5, 14));
        pauses = metrics.histogram(
                "etcd_debugging_mvcc_db_compaction_pause_duration_milliseconds",
                "Time for which a compaction step in the storage delayed writes.",
                Metrics.doublingBuckets(1, 13));
        metrics.gauge(
                "etcd_debugging_mvcc_db_compaction_last",
                "When the latest compaction finished, in seconds since the epoch; 0 if none has since startup.",
                () -> endedSeconds);
    }

    /** A removal begins. */
    void begin() {
        begun = clock.nanoseconds();
    }

    /** Runs the part of a step that takes revisions out of the index. No write is applied meanwhile. */
    void inIndex(Runnable work) {
        time(work, indexPauses);
    }

    /** Runs the part of a step that takes rows out of the storage. No write is applied meanwhile. */
    void inStorage(Runnable work) {
        time(work, pauses);
    }

    private void time(Runnable work, Histogram histogram) {
        long before = clock.nanoseconds();
        work.run();
        histogram.observe((clock.nanoseconds() - before) / NANOSECONDS_PER_MILLISECOND);
    }

    /** The removal is over. */
    void end() {
        totals.observe((clock.nanoseconds() - begun) / NANOSECONDS_PER_MILLISECOND);
        endedSeconds = clock.wallMilliseconds() / 1_000;
    }
}
