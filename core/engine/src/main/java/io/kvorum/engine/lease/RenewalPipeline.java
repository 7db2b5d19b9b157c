package io.kvorum.engine.lease;

import io.kvorum.api.answer.Header;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import java.util.ArrayDeque;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * The renewals of one stream that have been started and not yet delivered, in the order of their requests. One thread at a time.
 *
 * <p>A renewal can wait for the leader, for the quorum, or for the revocation of its expired lease. The renewals behind it start meanwhile,
 * so that their leases do not expire in the queue. Renewals of one lease never overlap, so its responses stay in order.
 *
 * <p>Bounds: {@value #STARTED_MAX} renewals per stream. Each stream may have one undecided renewal, and all streams together
 * {@value #OVERLAPPING_MAX} more, so that they cannot overflow the queues on the way to the leader.
 */
final class RenewalPipeline {
    static final int STARTED_MAX = 128;
    static final int OVERLAPPING_MAX = 1_024;

    private final AtomicInteger overlapping;
    private final ArrayDeque<Started> started = new ArrayDeque<>(1);

    /** @param overlapping counts the overlapping renewals of all streams of this member */
    RenewalPipeline(AtomicInteger overlapping) {
        this.overlapping = overlapping;
    }

    /** Appends a renewal, which the caller must start. Returns null if it has to wait until an earlier one is decided or delivered. */
    @Nullable
    Started tryAdd(long lease) {
        if (started.size() >= STARTED_MAX) {
            return null;
        }
        boolean overlaps = false;
        for (Started earlier : started) {
            boolean undecided = !earlier.isDecided();
            if (earlier.failure != null || (undecided && earlier.lease == lease)) {
                return null;
            }
            overlaps |= undecided;
        }
        if (overlaps && overlapping.incrementAndGet() > OVERLAPPING_MAX) {
            overlapping.decrementAndGet();
            return null;
        }
        Started renewal = new Started(lease, overlaps);
        started.add(renewal);
        return renewal;
    }

    /** The oldest renewal if it is decided, or null. */
    @Nullable
    Started deliverable() {
        Started oldest = started.peek();
        return oldest != null && oldest.isDecided() ? oldest : null;
    }

    void removeOldest() {
        started.remove();
    }

    boolean isEmpty() {
        return started.isEmpty();
    }

    /** One renewal. It is decided once, on any thread. */
    final class Started {
        private final long lease;
        private final boolean overlaps;
        volatile @Nullable LeaseKeepAliveResponse response;
        volatile @Nullable KvorumException failure;

        private Started(long lease, boolean overlaps) {
            this.lease = lease;
            this.overlaps = overlaps;
        }

        void complete(Header header, long ttlSeconds) {
            release();
            response = LeaseKeepAliveResponse.newBuilder()
                    .setHeader(header.toMessage())
                    .setID(lease)
                    .setTTL(ttlSeconds)
                    .build();
        }

        void fail(KvorumException reason) {
            release();
            failure = reason;
        }

        private void release() {
            if (overlaps) {
                overlapping.decrementAndGet();
            }
        }

        private boolean isDecided() {
            return response != null || failure != null;
        }
    }
}
