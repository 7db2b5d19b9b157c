package io.kvorum.client;

import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.client.error.EtcdException;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * A lease that the client renews until it is closed or lost. Keys that are attached to it stay meanwhile. Any thread.
 */
public final class KeptLease implements AutoCloseable {
    private final LeaseKeeper keeper;
    private final long id;
    private final Consumer<? super LeaseKeepAliveResponse> renewals;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();

    /** When the next renewal is due, and when the lease ends without one; {@link System#nanoTime}. */
    private volatile long due;

    private volatile long end;

    KeptLease(
            LeaseKeeper keeper,
            long id,
            long granted,
            long seconds,
            Consumer<? super LeaseKeepAliveResponse> renewals) {
        this.renewals = renewals;
        this.keeper = keeper;
        this.id = id;
        renewed(granted, seconds);
    }

    /** Its number, for the field {@code lease} of puts. */
    public long id() {
        return id;
    }

    /**
     * Whether the lease surely lives: a member has confirmed it so lately that it cannot have expired. Clocks of members and clients
     * run at one pace, or this is not sure.
     */
    public boolean alive() {
        return !lost.isDone() && left() > 0;
    }

    /**
     * Completes when the lease may have expired, or was revoked; exceptionally with an {@link EtcdException} if the cluster refuses to
     * renew it. Never after {@link #close}. Callbacks must not block: they run on the thread that renews.
     */
    public CompletableFuture<Void> lost() {
        return lost.copy();
    }

    /** Revokes the lease, with its keys. */
    public void revoke() {
        close();
        keeper.revoke(id);
    }

    /** Renews it no more: it expires within its time to live. */
    @Override
    public void close() {
        keeper.forget(this);
    }

    /** @param asked when the member was asked: its time to live began later, if at all */
    void renewed(long asked, long seconds) {
        long life = Duration.ofSeconds(Math.min(seconds, 1_000_000_000)).toNanos();
        due = asked + life / 3;
        end = asked + life;
    }

    /** A failing callback must not stop the thread that renews all leases. */
    void report(LeaseKeepAliveResponse response) {
        try {
            renewals.accept(response);
        } catch (RuntimeException failure) {
            close();
            lost.completeExceptionally(failure);
        }
    }

    void postpone(long nanos) {
        due = System.nanoTime() + nanos;
    }

    void expired() {
        lost.complete(null);
    }

    void refused(EtcdException refusal) {
        lost.completeExceptionally(refusal);
    }

    /** Nanoseconds until the next renewal. */
    long dueIn(long now) {
        return due - now;
    }

    /** Nanoseconds until it may have expired. */
    long left() {
        return end - System.nanoTime();
    }
}
