package io.kvorum.client.http2;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.client.error.EtcdException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;

/** Until when a call waits. Immutable. */
public final class Deadline {
    public static final Deadline NEVER = new Deadline(0, true);

    private final long end;
    private final boolean never;

    private Deadline(long end, boolean never) {
        this.end = end;
        this.never = never;
    }

    /**
     * One that begins now.
     *
     * @param time zero for no end
     */
    public static Deadline in(Duration time) {
        return time.isZero() ? NEVER : new Deadline(System.nanoTime() + time.toNanos(), false);
    }

    /** Nanoseconds that are left; zero or less if it has passed. */
    public long left() {
        return never ? Long.MAX_VALUE : end - System.nanoTime();
    }

    public boolean passed() {
        return left() <= 0;
    }

    /** The earlier one of this and another that begins now. */
    public Deadline orIn(Duration time) {
        return time.isZero() || left() <= time.toNanos() ? this : in(time);
    }

    /** An earlier one, which leaves as much time to each of some others. */
    public Deadline share(int others) {
        return never || others <= 0 ? this : in(Duration.ofNanos(Math.max(1, left() / (others + 1))));
    }

    /** How gRPC tells a server until when the caller waits; empty for no end. */
    String header() {
        // The time may have run out since the caller looked, and servers refuse a negative one as malformed.
        long millis = TimeUnit.NANOSECONDS.toMillis(Math.max(0, left())) + 1;
        return never ? "" : millis < 100_000_000 ? millis + "m" : Math.min(millis / 1000, 99_999_999) + "S";
    }

    /** Waits for a change, under its lock. May return without one: callers look again. */
    @SuppressWarnings("WaitNotInLoop")
    void await(Condition change) {
        long left = left();
        if (left <= 0) {
            throw exceeded(null);
        }
        try {
            // Waits without an end are ended by the connection's pings.
            change.awaitNanos(left);
        } catch (InterruptedException interrupted) {
            throw interrupted(interrupted);
        }
    }

    /** Takes a lock that another call may hold for long. */
    public void lock(Lock busy) {
        try {
            if (!busy.tryLock(left(), TimeUnit.NANOSECONDS)) {
                throw exceeded(null);
            }
        } catch (InterruptedException interrupted) {
            throw interrupted(interrupted);
        }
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
