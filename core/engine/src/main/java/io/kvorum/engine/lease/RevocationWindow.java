package io.kvorum.engine.lease;

import java.time.Duration;

/**
 * How much expiry work the leader proposes in one round. Work is counted in units of about one deleted key. Lease lane only.
 *
 * <p>A client's write waits behind at most one round. The smallest round measures the latency that the disks, the network and the clients
 * cause anyway. The window grows while a round takes little longer than that, and is halved otherwise.
 */
final class RevocationWindow {
    /** As many revocations as etcd keeps in flight. */
    static final int MIN = 16;

    static final int MAX = 1 << 16;

    /** The time that a round may add to the base latency, unless half of that latency is more. */
    private static final long DELAY_NANOS = Duration.ofMillis(20).toNanos();

    private long size = MIN;
    private long baseNanos;

    long size() {
        return size;
    }

    /** A round was applied, this long after it was proposed. */
    void onRound(long work, long nanos) {
        baseNanos = size == MIN ? nanos : Math.min(baseNanos, nanos);
        if (nanos - baseNanos > Math.max(DELAY_NANOS, baseNanos / 2)) {
            size = Math.max(MIN, size / 2);
        } else if (work >= size) {
            size = Math.min(MAX, work + work / 2);
        }
    }

    /** Starts over, after a failure or when the measurements are about to become stale. */
    void reset() {
        size = MIN;
    }
}
