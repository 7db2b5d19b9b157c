package io.kvorum.ctl.lease;

import io.kvorum.cli.Failure;
import io.kvorum.cli.Invocation;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.error.LeaseLostException;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.ctl.output.RangeView;
import io.kvorum.ctl.session.Session;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/** Connects a lock or election recipe to the command's signals and output (T181–T189). Throws {@link EtcdException}. */
final class Contender implements AutoCloseable {
    /** After a signal, how long to try to release the key on an unreachable server before leaving it to expire with its lease. */
    private static final long RELEASE_SECONDS = 10;

    private final Session session;
    private final Invocation invocation;
    private final KeptLease lease;

    /** Waits for a lock or for leadership. */
    interface Recipe {
        Ownership acquire(EtcdClient client, KeptLease lease) throws InterruptedException;
    }

    /**
     * Grants the lease. An unreachable server is reported now, except under the name etcdctl, which waits for it. After
     * the grant, the command waits through outages.
     */
    Contender(Session session, Invocation invocation, Duration ttl) {
        this.session = session;
        this.invocation = invocation;
        this.lease = session.server().client().keep(ttl);
    }

    /**
     * Waits in the queue. On a signal, the command leaves the queue and exits.
     *
     * @param expired the error message if the lease is lost first
     */
    Ownership acquire(Recipe recipe, String expired) {
        CompletableFuture<Ownership> acquired = new CompletableFuture<>();
        CompletableFuture<Void> gaveUp = new CompletableFuture<>();
        Thread waiter = new Thread(
                () -> {
                    try {
                        acquired.complete(
                                recipe.acquire(session.server().persistent().client(), lease));
                    } catch (InterruptedException signal) {
                        gaveUp.complete(null);
                    } catch (RuntimeException failure) {
                        acquired.completeExceptionally(failure);
                    }
                },
                "queue");
        waiter.setDaemon(true);
        invocation.process().onInterrupt(() -> {
            waiter.interrupt();
            finishes(CompletableFuture.anyOf(gaveUp, acquired.thenAcceptAsync(Ownership::close)));
            invocation.error().line("Error: context canceled");
            return Failure.ERROR;
        });
        waiter.start();
        try {
            return await(acquired);
        } catch (LeaseLostException lost) {
            throw new Failure(Failure.ERROR, expired);
        } finally {
            if (!acquired.isDone()) {
                waiter.interrupt();
            }
        }
    }

    /** The time until the lease's local deadline; zero once the lease is lost. */
    Duration remaining() {
        return lease.remaining();
    }

    /** Prints the owner's key, and returns when the ownership is lost. A signal releases it and ends the command. */
    void hold(Ownership ownership) {
        // Register the handler first: a script may send a signal as soon as it has read the printed key.
        invocation.process().onInterrupt(() -> {
            if (finishes(CompletableFuture.runAsync(ownership::close))) {
                return 0;
            }
            invocation.error().line("Error: could not delete " + ownership.key() + "; it expires with its lease");
            return Failure.ERROR;
        });
        // If printing fails, the key expires with its lease, as with etcdctl.
        session.print(new RangeView(ownership.acquisition(), false));
        invocation.out().flush();
        try (ownership) {
            await(ownership.lost());
        }
    }

    private static boolean finishes(CompletableFuture<?> release) {
        return release.orTimeout(RELEASE_SECONDS, TimeUnit.SECONDS)
                .handle((done, failure) -> failure == null)
                .join();
    }

    /** Waits for a future and throws its failure. Only the interactive shell interrupts the command's thread. */
    static <T> T await(CompletableFuture<T> future) {
        try {
            return future.get();
        } catch (ExecutionException failed) {
            throw failed.getCause() instanceof RuntimeException cause ? cause : new IllegalStateException(failed);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new Failure(Failure.ERROR, "context canceled");
        }
    }

    /** Stops renewing the lease, which then expires by itself (T187). */
    @Override
    public void close() {
        lease.close();
    }
}
