package io.kvorum.engine.lease;

import io.kvorum.state.lease.LeaseRecord;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * A lease with what this member's clock knows of it. Anybody renews its deadline.
 *
 * <p>The deadline is a single number that is only ever compared and swapped: a renewal costs that and nothing else, and
 * cannot overtake the expiry that claimed the lease before (R125).
 */
public final class TimedLease extends LeaseRecord {
    /** Deadline while this member does not lead (R131). */
    static final long NONE = -1;

    /** Deadline of a lease whose revocation is under way; it never comes back to life (R125). */
    static final long CLAIMED = -2;

    private static final VarHandle DEADLINE;

    static {
        try {
            DEADLINE = MethodHandles.lookup().findVarHandle(TimedLease.class, "deadline", long.class);
        } catch (ReflectiveOperationException cause) {
            throw new ExceptionInInitializerError(cause);
        }
    }

    /** Whether the log may hold a checkpoint that is not applied yet. */
    private volatile boolean checkpointing;

    /** Nanoseconds since the clock's origin, never negative; or {@link #NONE}, or {@link #CLAIMED}. */
    private volatile long deadline = NONE;

    /** Place in the heap of deadlines, and whether it stands there; lease lane only. */
    private long checkAt;

    private boolean awaited;

    TimedLease(long id, long lifetimeSeconds, long remainingSeconds) {
        super(id, lifetimeSeconds, remainingSeconds);
    }

    @Override
    protected void checkpoint(long seconds) {
        super.checkpoint(seconds);
        // What was undone is older than what may be on its way.
        checkpointing = checkpointing && seconds == 0;
    }

    /** Lease lane: a checkpoint is about to be made. */
    void beginCheckpoint() {
        checkpointing = true;
    }

    /** Lease lane: none was made, or none counts any more. */
    void endCheckpoint() {
        checkpointing = false;
    }

    /** Whether a new leader might give this lease less than its lifetime, unless it is told otherwise. */
    boolean hasCheckpoint() {
        return remainingSeconds() > 0 || checkpointing;
    }

    long deadline() {
        return deadline;
    }

    /** Replaces the deadline if it still is the expected one. */
    boolean moveDeadline(long expected, long next) {
        return DEADLINE.compareAndSet(this, expected, next);
    }

    void dropDeadline() {
        deadline = NONE;
    }

    long checkAt() {
        return checkAt;
    }

    /** Notes that the lease lane looks at this lease at {@code time}. */
    void await(long time) {
        checkAt = time;
        awaited = true;
    }

    boolean awaited() {
        return awaited;
    }

    void forget() {
        awaited = false;
    }
}
