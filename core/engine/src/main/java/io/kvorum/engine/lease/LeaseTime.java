package io.kvorum.engine.lease;

import io.kvorum.spi.runtime.Clock;
import org.jspecify.annotations.Nullable;

/**
 * The time by which leases expire. It passes while this member can take renewals, and stops while the member is paused or has no quorum.
 * It never runs faster than the monotonic clock, so it can only lengthen a lease. Thread-safe.
 *
 * <p>Each scan for expired leases takes the path of a renewal, and an interval between two successes that is too long is a pause. The first
 * pause does not count, so that the renewals that waited through it succeed. Each one that follows without a normal interval in between
 * counts a little, so that leases still expire on a member that is always slow. A {@linkplain Clock#isControlled controlled clock} has no pauses.
 */
final class LeaseTime {
    private static final long SCAN_NANOS = LeaseDeadlines.SCAN_INTERVAL.toNanos();
    private static final long INTERVAL_NANOS_MIN = SCAN_NANOS / 2;
    private static final long INTERVAL_NANOS_MAX = SCAN_NANOS * 3 / 2;

    private final Clock clock;
    private volatile @Nullable LeaseAuthority authority;

    // Guarded by this
    private long intervalStart;
    private long timeAtIntervalStart;
    private long time;
    private boolean afterPause;

    LeaseTime(Clock clock) {
        this.clock = clock;
        this.intervalStart = clock.nanoseconds();
    }

    /** Until this is called, only pauses are left out. */
    void useAuthority(LeaseAuthority newAuthority) {
        authority = newAuthority;
    }

    /** Nanoseconds; never negative, and never less than before. */
    synchronized long now() {
        return advance(clock.nanoseconds() - intervalStart);
    }

    private long advance(long interval) {
        if (clock.isControlled()) {
            time = timeAtIntervalStart + interval;
        } else if (interval <= INTERVAL_NANOS_MAX || afterPause) {
            time = timeAtIntervalStart + Math.min(interval, INTERVAL_NANOS_MAX);
        }
        return time;
    }

    /** Lets time pass if a renewal would succeed now, which may take a confirmation by the quorum (R127). */
    void probe() {
        LeaseAuthority known = authority;
        if (known == null || known.standing() == LeaseAuthority.Standing.LEADS) {
            onAvailable();
        } else {
            known.confirmLeadership(this::onAvailable, () -> {});
        }
    }

    /** This member can take renewals now. */
    synchronized void onAvailable() {
        long end = clock.nanoseconds();
        long interval = end - intervalStart;
        timeAtIntervalStart = advance(interval);
        intervalStart = end;
        // Confirmations that arrive together after a pause do not show that the member runs normally again.
        if (interval >= INTERVAL_NANOS_MIN) {
            afterPause = interval > INTERVAL_NANOS_MAX;
        }
    }

    /** This member has become the leader. Its time as a follower was no pause. */
    synchronized void restart() {
        onAvailable();
        afterPause = false;
    }
}
