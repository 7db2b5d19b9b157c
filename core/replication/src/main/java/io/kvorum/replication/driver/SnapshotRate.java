package io.kvorum.replication.driver;

/**
 * Adapts the rate of snapshot transfers to the latency of writes. Writes count as slow when an entry that was in the log at the previous
 * sample has still not been applied; that covers the disks, the network and the CPU time of a majority. Sampled on the Protocol lane, read by
 * any thread.
 */
final class SnapshotRate {
    /** A member must catch up even if writes are slow for another reason. */
    static final long BYTES_PER_SECOND_MIN = 64L << 20;

    static final long BYTES_PER_SECOND_MAX = 1L << 30;

    private volatile long bytesPerSecond = BYTES_PER_SECOND_MIN;
    private long previousLastIndex;

    void sample(long lastIndex, long appliedIndex) {
        long rate = bytesPerSecond;
        bytesPerSecond = appliedIndex < previousLastIndex
                ? Math.max(BYTES_PER_SECOND_MIN, rate / 2)
                : Math.min(BYTES_PER_SECOND_MAX, rate + rate / 2);
        previousLastIndex = lastIndex;
    }

    long bytesPerSecond() {
        return bytesPerSecond;
    }
}
