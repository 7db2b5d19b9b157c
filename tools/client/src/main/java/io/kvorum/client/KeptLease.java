package io.kvorum.client;

import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.client.error.EtcdException;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;

/** A lease that the client renews after each third of its TTL, until it is closed or lost. Thread-safe. */
public final class KeptLease implements AutoCloseable {
    private final LeaseKeeper keeper;
    private final long id;
    private final Consumer<? super LeaseKeepAliveResponse> renewals;
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private final Queue<CompletableFuture<Void>> observers = new ConcurrentLinkedQueue<>();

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
        lost.whenComplete((expired, failure) -> notifyObservers());
    }

    /** Returns the lease id, for the {@code lease} field of a put. */
    public long id() {
        return id;
    }

    /**
     * Returns whether the lease cannot have expired yet, because its last renewal was sent less than a TTL ago. This assumes
     * that the clocks of client and members run at the same rate.
     */
    public boolean alive() {
        return !lost.isDone() && left() > 0;
    }

    /**
     * Returns a future that completes when the lease was revoked or may have expired, or exceptionally with an {@link
     * EtcdException} if the cluster rejects the renewal. It does not complete after {@link #close}. Callbacks run on the thread
     * that renews all leases and must not block.
     */
    public CompletableFuture<Void> lost() {
        CompletableFuture<Void> copy = new CompletableFuture<>();
        // Unlike with copy(), cancelling the result releases it, which matters for a lease that outlives many
        // observers.
        observers.add(copy);
        copy.whenComplete((done, failure) -> observers.removeIf(CompletableFuture::isDone));
        if (lost.isDone()) {
            notifyObservers();
        }
        return copy;
    }

    private void notifyObservers() {
        lost.copy().whenComplete((expired, failure) -> {
            for (CompletableFuture<Void> observer : observers) {
                if (failure == null) {
                    observer.complete(null);
                } else {
                    observer.completeExceptionally(failure);
                }
            }
        });
    }

    /** Stops renewing and revokes the lease, which deletes its keys. */
    public void revoke() {
        close();
        keeper.revoke(id);
    }

    /** Stops renewing. The lease expires within its TTL. */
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
