package io.kvorum.client.recipe;

import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.error.FencedException;
import io.kvorum.client.keys.Fence;
import io.kvorum.client.keys.Keys;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * A held lock, semaphore permit or leadership. It belongs to no thread: any thread may use and close it. Thread-safe.
 *
 * <p>A process can be paused for longer than its lease, so no local check proves that it is still the owner. Write through {@link #keys()},
 * or pass {@link #fencingToken()} to the resource that the lock protects.
 */
public final class Ownership implements Fence, AutoCloseable {
    private final Ticket ticket;
    private final RangeResponse acquisition;
    private final Worker monitor = new Worker();
    private final CompletableFuture<Void> lost = new CompletableFuture<>();
    private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

    private Ownership(Ticket ticket, RangeResponse acquisition) {
        this.ticket = ticket;
        this.acquisition = acquisition;
    }

    static Ownership start(Ticket ticket, RangeResponse acquisition) {
        Ownership ownership = new Ownership(ticket, acquisition);
        ownership.monitor.start(ticket.queue().client(), ownership::monitor);
        // The monitor does not run at all if the client has just been closed.
        ownership.monitor.stopped().whenComplete((stopped, failure) -> {
            if (ownership.ended.complete(true)) {
                ownership.lost.complete(null);
            }
        });
        return ownership;
    }

    private void monitor() throws InterruptedException {
        CompletableFuture<Void> leaseLost = ticket.lease().lost();
        leaseLost.whenComplete((expired, rejected) -> monitor.stop());
        try {
            ticket.awaitDeletion(acquisition.getHeader().getRevision());
        } finally {
            leaseLost.cancel(false); // the caller's lease may outlive many ownerships
            // Any end of monitoring counts as a loss, because a later loss would go unnoticed.
            if (ended.complete(true)) {
                monitor.callBack(() -> lost.complete(null));
                ticket.leave(ticket.queue().ttl());
            }
        }
    }

    /** Waits until this is lost or closed. */
    void awaitEnd() throws InterruptedException {
        try {
            ended.get();
        } catch (ExecutionException impossible) {
            throw new AssertionError(impossible);
        }
    }

    /** The key that represents this owner: the name, a slash, and the lease ID in hexadecimal. */
    public String key() {
        return ticket.key().toStringUtf8();
    }

    /**
     * A number that is larger for each later owner of the same name: the key's create revision. A resource outside the cluster should
     * remember the largest token it has seen, and reject requests with a smaller one.
     */
    public long fencingToken() {
        return ticket.createRevision();
    }

    /** The linearizable read that confirmed the acquisition. It contains the owner's key. */
    public RangeResponse acquisition() {
        return acquisition;
    }

    /** Returns keys whose writes are applied only while this ownership lasts, and otherwise throw {@link FencedException}. */
    public Keys<String, String> keys() {
        return Keys.strings(ticket.queue().client()).guardedBy(this);
    }

    @Override
    public Compare condition() {
        return ticket.unchanged();
    }

    /** False once this was closed or lost, or as soon as the lease may have expired. Makes no request. */
    public boolean isHeld() {
        return !ended.isDone() && ticket.lease().alive();
    }

    /**
     * Completes when the ownership is lost: the lease may have expired, the key was deleted, or the client was closed. It does not complete
     * because of {@link #close}. Dependent stages run on this ownership's own thread, which removes the key when they have returned.
     */
    public CompletableFuture<Void> lost() {
        return lost.copy();
    }

    /**
     * Releases the ownership. If the cluster is unreachable, this retries for up to the TTL and then leaves the release to the lease's expiry.
     * Idempotent.
     *
     * @throws EtcdException only if the caller supplied the lease and the key could not be deleted
     */
    @Override
    public void close() {
        try {
            if (ended.complete(true)) {
                monitor.stop();
                ticket.leave(ticket.queue().ttl());
            }
        } finally {
            monitor.awaitEnd();
        }
    }
}
