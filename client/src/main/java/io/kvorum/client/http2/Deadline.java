package io.kvorum.client.http2;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.client.error.EtcdException;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** The time at which a call stops waiting. Immutable. */
public final class Deadline {
    public static final Deadline NEVER = new Deadline(0, true);
    public static final Deadline PASSED = new Deadline(System.nanoTime(), false);

    private final long end;
    private final boolean never;

    private Deadline(long end, boolean never) {
        this.end = end;
        this.never = never;
    }

    /**
     * Returns the deadline for a timeout that starts now.
     *
     * @param time zero for no deadline
     */
    public static Deadline in(Duration time) {
        return time.isZero() ? NEVER : new Deadline(System.nanoTime() + time.toNanos(), false);
    }

    /** Returns a random deadline within this many milliseconds, for a backoff. */
    public static Deadline jittered(long millis) {
        return in(Duration.ofNanos(1 + ThreadLocalRandom.current().nextLong(TimeUnit.MILLISECONDS.toNanos(millis))));
    }

    /** The remaining nanoseconds; zero or less if the deadline has passed. */
    public long left() {
        return never ? Long.MAX_VALUE : end - System.nanoTime();
    }

    public boolean passed() {
        return left() <= 0;
    }

    /** Returns the earlier of this deadline and a timeout that starts now. */
    public Deadline orIn(Duration time) {
        return time.isZero() || left() <= time.toNanos() ? this : in(time);
    }

    /** Returns the deadline for one attempt, dividing the remaining time equally between it and {@code others} further attempts. */
    public Deadline share(int others) {
        return never || others <= 0 ? this : in(Duration.ofNanos(Math.max(1, left() / (others + 1))));
    }

    /** The value of the {@code grpc-timeout} header, rounded up so that the server's timeout never expires first; empty for no deadline. */
    String header() {
        // The deadline may have passed since the caller checked it, and servers reject a negative timeout as malformed.
        long millis = TimeUnit.NANOSECONDS.toMillis(Math.max(0, left())) + 1;
        return never ? "" : millis < 100_000_000 ? millis + "m" : Math.min(millis / 1000 + 1, 99_999_999) + "S";
    }

    /** Parks the thread at most until this deadline. May return early, so callers must check again. */
    public void park() {
        LockSupport.parkNanos(left());
        if (Thread.interrupted()) {
            throw interrupted(new InterruptedException());
        }
    }

    /** Waits until this deadline, or an interrupt, which stays pending. A finished call may leave a permit, so parking once is not enough. */
    public void sleep() {
        while (!passed() && !Thread.currentThread().isInterrupted()) {
            LockSupport.parkNanos(left());
        }
    }

    /** Like {@link #park}, but throws if the deadline has already passed. Without one, keepalive pings detect a dead connection. */
    void parkOrThrow() {
        if (passed()) {
            throw exceeded(null);
        }
        park();
    }

    public static EtcdException exceeded(@Nullable Throwable cause) {
        ErrorCode code = ErrorCode.CONTEXT_DEADLINE_EXCEEDED;
        return new EtcdException(code.status(), code.text(), Retry.UNKNOWN_OUTCOME, cause);
    }

    public static EtcdException interrupted(InterruptedException interrupted) {
        Thread.currentThread().interrupt();
        return new EtcdException(
                StatusCode.CANCELED, ErrorCode.CONTEXT_CANCELED.text(), Retry.UNKNOWN_OUTCOME, interrupted);
    }
}
