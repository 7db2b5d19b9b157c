package io.kvorum.client.background;

import io.kvorum.formats.SuspendDetector;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/**
 * The clock by which leases are renewed and expire: the monotonic clock, plus the time in which the machine was suspended. Tests override
 * it. Thread-safe.
 */
public class RenewalClock {
    private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final LongSupplier monotonicNanos;
    private final SuspendDetector detector;

    /** The system's clock. */
    public RenewalClock() {
        this(System::nanoTime, System::currentTimeMillis);
    }

    public RenewalClock(LongSupplier monotonicNanos, LongSupplier wallMillis) {
        this.monotonicNanos = monotonicNanos;
        this.detector = new SuspendDetector(monotonicNanos, wallMillis);
    }

    /** Like {@link System#nanoTime}, but it jumps after a suspend. */
    public long nanoTime() {
        return suspendedNanos() + monotonicNanos.getAsLong();
    }

    /** The sum of those jumps. */
    public long suspendedNanos() {
        return detector.check().total();
    }

    /**
     * Returns the time until which a renewal can save a lease. That is its deadline, unless the clock has jumped over the deadline: the
     * cluster may have been suspended too, or the wall clock was only corrected. The limit is never later than it was without the jump.
     */
    public long renewalLimit(long deadline) {
        SuspendDetector.Suspends suspends = detector.check();
        long overdue = suspends.noticedAt() + suspends.total() - deadline;
        return overdue < 0 ? deadline : deadline + Math.min(overdue + GRACE_NANOS, suspends.latest());
    }

    /** Waits on a monitor that the caller holds. May return early, so callers must check their condition again. */
    public void timedWait(Object monitor, long nanos) throws InterruptedException {
        TimeUnit.NANOSECONDS.timedWait(monitor, nanos);
    }
}
