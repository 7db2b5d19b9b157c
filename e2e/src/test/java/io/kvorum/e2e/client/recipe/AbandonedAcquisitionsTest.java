package io.kvorum.e2e.client.recipe;

import static io.kvorum.e2e.client.recipe.Checks.LONG_TTL;
import static io.kvorum.e2e.client.recipe.Checks.queue;
import static io.kvorum.e2e.client.recipe.Checks.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.server.Kvorum;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A lock with the caller's lease, whose put of the key gets no response. */
@Tag("slow")
final class AbandonedAcquisitionsTest {
    private final Kvorum server = Kvorum.embedded().inMemory().port(0).start();
    private final EtcdClient direct = Checks.client(server.clientEndpoint());
    private final FailingProxy proxy = new FailingProxy(server.clientEndpoint());
    private final EtcdClient proxied = Checks.client(proxy.endpoint());
    private final KeptLease lease = direct.keep(LONG_TTL);
    private final DistributedLock lock = DistributedLock.of(proxied, "lock");

    AbandonedAcquisitionsTest() throws IOException {}

    @AfterEach
    void close() {
        proxied.close();
        proxy.close();
        direct.close();
        server.close();
    }

    @Test
    void anInterruptedCallWhosePutWasAppliedLeavesNoKey() {
        CompletableFuture<Runnable> put = proxy.withholdNextWrite();
        Waiter waiter = new Waiter();
        result(put).run();
        Checks.awaitQueue(direct, "lock", 1);

        assertThat(waiter.interrupt()).isInstanceOf(InterruptedException.class).hasNoSuppressedExceptions();
        assertThat(queue(direct, "lock")).isEmpty();
    }

    /** Reads overtake a put that the member has not committed yet, but writes wait behind it. */
    @Test
    void anInterruptedCallWhosePutIsBeingCommittedLeavesNoKey() {
        CompletableFuture<Runnable> put = proxy.withholdNextWrite();
        Waiter waiter = new Waiter();
        Runnable commit = result(put);
        proxy.beforeDeletions(() -> {
            proxy.beforeDeletions(() -> {});
            commit.run();
        });

        assertThat(waiter.interrupt()).isInstanceOf(InterruptedException.class).hasNoSuppressedExceptions();
        assertThat(queue(direct, "lock")).isEmpty();
    }

    @Test
    void anInterruptedCallWhosePutIsStillOnItsWaySaysThatTheKeyMayRemain() {
        CompletableFuture<Runnable> put = proxy.withholdNextWrite();
        Waiter waiter = new Waiter();
        Runnable arrive = result(put);

        Throwable failure = waiter.interrupt();
        arrive.run();

        Checks.awaitQueue(direct, "lock", 1);
        assertThat(failure).isInstanceOf(InterruptedException.class);
        assertThat(failure.getSuppressed()).singleElement().asString().contains("revoke its lease");
    }

    @Test
    void aSecondCallWithTheHoldersLeaseNeitherSharesNorDeletesItsKey() throws InterruptedException {
        try (Ownership held = DistributedLock.of(direct, "lock").lock(lease)) {
            proxy.failWith(ErrorCode.TIMEOUT);
            Waiter second = new Waiter();
            Await.until(() -> "a request to time out", () -> proxy.failures() > 0);
            proxy.repair();

            assertThatThrownBy(() -> result(second.outcome)).hasCauseInstanceOf(IllegalStateException.class);
            assertThat(queue(direct, "lock"))
                    .singleElement()
                    .matches(key -> key.createRevision() == held.fencingToken());
        }
    }

    @Test
    void aFreeLockTakesTwoRequestsDespiteThePrecautions() throws InterruptedException {
        try (Ownership held = lock.lock(lease)) {
            assertThat(proxy.transactions()).isEqualTo(2);
            assertThat(queue(direct, "lock"))
                    .singleElement()
                    .matches(key -> key.createRevision() == held.fencingToken());
        }
    }

    private final class Waiter {
        private final CompletableFuture<Ownership> outcome = new CompletableFuture<>();
        private final Thread thread = new Thread(() -> {
            try {
                outcome.complete(lock.lock(lease));
            } catch (InterruptedException | RuntimeException failure) {
                outcome.completeExceptionally(failure);
            }
        });

        Waiter() {
            thread.start();
        }

        Throwable interrupt() {
            thread.interrupt();
            return result(outcome.handle((held, failure) -> failure));
        }
    }
}
