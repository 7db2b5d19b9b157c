package io.kvorum.e2e.client.recipe;

import static io.kvorum.e2e.client.recipe.Checks.LONG_TTL;
import static io.kvorum.e2e.client.recipe.Checks.next;
import static io.kvorum.e2e.client.recipe.Checks.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.Watcher;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.recipe.Candidacy;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.LeaderElection;
import io.kvorum.client.recipe.WatchedCache;
import io.kvorum.server.Kvorum;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Listeners that block, or throw something other than a runtime exception, as Kotlin's and Lombok's can. */
final class FailingListenersTest {
    private final Kvorum server = Kvorum.embedded().inMemory().port(0).start();
    private final EtcdClient client = Checks.client(server.clientEndpoint());
    private final Keys<String, String> keys = Keys.strings(client);
    private final BlockingQueue<Throwable> reported = new LinkedBlockingQueue<>();
    private final CompletableFuture<Void> testOver = new CompletableFuture<>();

    @AfterEach
    void close() {
        testOver.complete(null);
        try (server) {
            client.close();
        }
    }

    static Stream<Throwable> failures() {
        return Stream.of(new AssertionError("planned"), new IOException("planned"));
    }

    @SuppressWarnings("unchecked")
    private <T extends Throwable> void fail(Throwable failure) throws T {
        Thread.currentThread().setUncaughtExceptionHandler((thread, uncaught) -> reported.add(uncaught));
        throw (T) failure;
    }

    @ParameterizedTest
    @MethodSource("failures")
    void aCacheAndACandidacyReportTheFailureAndContinue(Throwable failure) {
        keys.put("app/a", "1");
        try (WatchedCache<String, String> cache =
                WatchedCache.of(keys, "app/").onChange(change -> fail(failure)).start()) {
            assertThat(next(reported)).isSameAs(failure);
            keys.put("app/b", "2");
            assertThat(next(reported)).isSameAs(failure);
            assertThat(cache.get("app/b")).contains("2");
        }
        AtomicBoolean first = new AtomicBoolean(true);
        Runnable onLost = () -> {
            if (first.getAndSet(false)) {
                fail(failure);
            }
        };
        try (Candidacy candidacy =
                LeaderElection.of(client, "election").withTtl(LONG_TTL).join("ann", term -> {}, onLost)) {
            Await.until(() -> "the election", candidacy::isLeader);
            keys.deletePrefix("election/");
            assertThat(next(reported)).isSameAs(failure);
            Await.until(() -> "the next election", candidacy::isLeader);
        }
    }

    @Test
    void aWatchSignalsThatItHasStopped() {
        Error failure = new AssertionError("planned");
        CompletableFuture<Throwable> ended = new CompletableFuture<>();
        try (Watcher watcher = keys.watch("a", change -> fail(failure), ended::complete)) {
            keys.put("a", "1");
            assertThat(result(ended)).isSameAs(failure);
        }
    }

    /** Needs a renewal in real time: a pause of a few seconds would make the lease expire first. */
    @Test
    @Tag("slow")
    void aLeaseSignalsThatItsRenewalHasStopped() {
        Error failure = new AssertionError("planned");
        long id = client.lease()
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(6).build())
                .getID();
        AtomicBoolean first = new AtomicBoolean(true);
        try (KeptLease lease = client.keep(id, renewal -> {
            if (!first.getAndSet(false)) {
                fail(failure);
            }
        })) {
            assertThatThrownBy(() -> result(lease.lost())).hasCause(failure);
        }
    }

    @Test
    void aBlockedListenerDoesNotDelayTheReportOfStaleness() {
        keys.put("app/a", "1");
        BlockingQueue<Boolean> staleness = new LinkedBlockingQueue<>();
        WatchedCache.of(keys, "app/")
                .maxStaleness(Duration.ofSeconds(1))
                .onChange(change -> testOver.join())
                .onStale(staleness::add)
                .start();
        assertThat(next(staleness)).isTrue();
    }

    @Test
    void blockedStagesDoNotDelayOtherAcquisitions() throws InterruptedException {
        DistributedLock lock = DistributedLock.of(client, "lock").withTtl(LONG_TTL);
        BlockingQueue<Boolean> acquired = new LinkedBlockingQueue<>();
        try (var first = lock.lock()) {
            for (int i = 0; i < 12; i++) {
                lock.lockAsync().thenAccept(held -> {
                    held.close();
                    acquired.add(true);
                    testOver.join();
                });
            }
        }
        assertThat(Stream.generate(() -> next(acquired)).limit(12)).hasSize(12);
    }
}
