package io.kvorum.engine.maintenance;

import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.Metrics.Histogram;
import io.kvorum.spi.runtime.NodeRuntime;
import java.util.function.Supplier;

/** How long hashes take, under etcd's names. Any thread. */
public final class HashMeters {
    private static final double[] SECONDS = Metrics.doublingBuckets(0.01, 15);

    private final Clock clock;
    private final Histogram rows;
    private final Histogram revisions;

    public HashMeters(NodeRuntime runtime) {
        clock = runtime.clock();
        rows = runtime.metrics()
                .histogram("etcd_mvcc_hash_duration_seconds", "Time to compute the result of a Hash request.", SECONDS);
        revisions = runtime.metrics()
                .histogram(
                        "etcd_mvcc_hash_rev_duration_seconds",
                        "Time to hash the key history up to a revision.",
                        SECONDS);
    }

    /** Computes a hash of the storage. */
    <T> T ofRows(Supplier<T> hashing) {
        return timed(hashing, rows);
    }

    /** Computes a hash of the history. */
    public <T> T ofRevisions(Supplier<T> hashing) {
        return timed(hashing, revisions);
    }

    private <T> T timed(Supplier<T> hashing, Histogram histogram) {
        long begun = clock.nanoseconds();
        T hash = hashing.get();
        histogram.observe((clock.nanoseconds() - begun) / 1e9);
        return hash;
    }
}
