package io.kvorum.engine.hold;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Decides whether one client must give up what it holds of one resource. The client yields to demand, not to a size: the room that was
 * used in the last few seconds is taken as what the writers will need in the next. Steady writers therefore have those seconds left when
 * the client yields, and a burst has half of the room. No I/O and no clock; one thread at a time.
 */
final class YieldRule {
    /** The period over which demand is measured. It must cover the release of the space. */
    private static final long WINDOW_NANOS = Duration.ofSeconds(5).toNanos();

    /** No shorter than the window, so that a single drop of the room does not count as continuing demand. */
    private static final long GRACE_NANOS = WINDOW_NANOS;

    /** The grace period while a request waits for the space; etcdctl's timeout is five seconds. */
    private static final long AWAITED_GRACE_NANOS = Duration.ofSeconds(3).toNanos();

    /**
     * A measurement of one resource, in bytes.
     *
     * @param free what may be added before the limit is reached; negative beyond it
     * @param allowance how far beyond the limit writes are accepted while a client holds space
     * @param margin the room that is kept for demand that gives no warning
     * @param negligible a client that holds less is not the reason why the limit is reached
     */
    record Room(long free, long allowance, long margin, long negligible) {}

    private record Sample(long nanos, long free) {}

    /** The window's samples that no later one has reached, so the first has the most room. */
    private final Deque<Sample> peaks = new ArrayDeque<>();

    private boolean demanded;
    private long demandedSince;
    private long knownWrites = -1;
    private long busyUntil = Long.MIN_VALUE;

    /**
     * Takes the next measurement, and returns whether the client must yield now.
     *
     * @param writes the number of writes that have arrived so far
     * @param held the bytes that yielding would free; {@link Long#MAX_VALUE} if unknown
     * @param awaited whether a request waits for them to be freed
     */
    boolean mustYield(long nanos, Room room, long writes, long held, boolean awaited) {
        if (knownWrites >= 0 && writes != knownWrites) {
            busyUntil = nanos + WINDOW_NANOS;
        }
        knownWrites = writes;
        // Within the margin, the first writes after a pause would be rejected before the space is released.
        boolean exhausted = room.free() + room.allowance() <= room.margin();
        // Room that is small from the start, or that another program takes, is no demand of this member's.
        return isShort(nanos, room, held, awaited) && (nanos < busyUntil || exhausted || awaited);
    }

    private boolean isShort(long nanos, Room room, long held, boolean awaited) {
        if (held < room.negligible()) {
            // Otherwise the copy that a defragmentation writes would count as demand just when the client begins to
            // hold the original.
            peaks.clear();
            return false;
        }
        long used = recentlyUsed(nanos, room.free());
        if (held < room.free() || room.free() > used + room.margin()) {
            return false;
        }
        long writable = room.free() + room.allowance();
        boolean wasWritable = writable + used > 0;
        if (used >= (wasWritable ? writable : room.negligible())) {
            return true;
        }
        boolean reachesLimit = used > 0 && used >= room.free();
        // Close to rejected writes, the compaction that left the client holding space was meant to free it.
        boolean wanted = reachesLimit || awaited || writable <= room.margin();
        if (wanted && !demanded) {
            demanded = true;
            demandedSince = nanos;
        }
        return wanted && nanos - demandedSince >= (awaited ? AWAITED_GRACE_NANOS : GRACE_NANOS);
    }

    /** How far the room has fallen from its peak in the window. */
    private long recentlyUsed(long nanos, long free) {
        peaks.removeIf(sample -> sample.free() <= free || nanos - sample.nanos() >= WINDOW_NANOS);
        peaks.add(new Sample(nanos, free));
        return peaks.element().free() - free;
    }
}
