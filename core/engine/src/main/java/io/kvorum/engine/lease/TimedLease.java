package io.kvorum.engine.lease;

import io.kvorum.state.lease.LeaseRecord;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;

/**
 * A lease with its deadline on this member's clock. Any thread may renew it.
 *
 * <p>The deadline is a single number that is renewed and claimed by compare-and-set. A renewal therefore costs one atomic operation, and
 * cannot succeed once expiry has claimed the lease (R125).
 */
public final class TimedLease extends LeaseRecord {
    /** The deadline while this member is not the leader (R131). */
    static final long NONE = -1;

    /** The deadline of a lease that is being revoked, and can no longer be renewed (R125). */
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

    /** A {@link LeaseTime}, never negative; or {@link #NONE}, or {@link #CLAIMED}. */
    private volatile long deadline = NONE;

    /** While the {@link ElectionGrace} applies, the deadline that etcd's spreading would give it; otherwise {@link #NONE}. */
    private volatile long spreadDeadline = NONE;

    /** Whether it is in the {@link ExpiryQueue}. Lease lane only. */
    private boolean queued;

    /** The time by which the deadline heap orders this lease, and whether it is in that heap. Lease lane only. */
    private long checkAt;

    private boolean awaited;

    TimedLease(long id, long lifetimeSeconds, long remainingSeconds) {
        super(id, lifetimeSeconds, remainingSeconds);
    }

    @Override
    protected void checkpoint(long seconds) {
        super.checkpoint(seconds);
        // A reset to 0 keeps the flag, because a newer checkpoint may still be in flight.
        checkpointing = checkpointing && seconds == 0;
    }

    /** Lease lane: a checkpoint is about to be proposed. */
    void beginCheckpoint() {
        checkpointing = true;
    }

    /** Lease lane: the checkpoint was not proposed, or is obsolete. */
    void endCheckpoint() {
        checkpointing = false;
    }

    /** Whether a new leader might give this lease less than its full TTL, unless the checkpoint is reset. */
    boolean hasCheckpoint() {
        return remainingSeconds() > 0 || checkpointing;
    }

    long deadline() {
        return deadline;
    }

    /** Replaces the deadline if it still has the expected value. */
    boolean moveDeadline(long expected, long next) {
        return DEADLINE.compareAndSet(this, expected, next);
    }

    void dropDeadline() {
        deadline = NONE;
        endGrace();
    }

    long spreadDeadline() {
        return spreadDeadline;
    }

    /** Lease lane: the lease can be renewed after its deadline, until it is claimed. */
    void beginGrace(long spread) {
        spreadDeadline = spread;
    }

    /** Call this after the deadline has moved. A thread that sees the end of the grace then also sees the new deadline. */
    void endGrace() {
        spreadDeadline = NONE;
    }

    boolean isQueued() {
        return queued;
    }

    void setQueued(boolean inQueue) {
        queued = inQueue;
    }

    long checkAt() {
        return checkAt;
    }

    /** Records that the lease lane will check this lease at {@code time}. */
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
