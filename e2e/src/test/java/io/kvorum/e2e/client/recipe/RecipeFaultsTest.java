package io.kvorum.e2e.client.recipe;

import static io.kvorum.e2e.client.recipe.Checks.LIMIT;
import static io.kvorum.e2e.client.recipe.Checks.LONG_TTL;
import static io.kvorum.e2e.client.recipe.Checks.awaitNoRecipeThreads;
import static io.kvorum.e2e.client.recipe.Checks.awaitQueue;
import static io.kvorum.e2e.client.recipe.Checks.next;
import static io.kvorum.e2e.client.recipe.Checks.queue;
import static io.kvorum.e2e.client.recipe.Checks.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.keys.Entry;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.recipe.Candidacy;
import io.kvorum.client.recipe.DistributedCounter;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.DistributedSemaphore;
import io.kvorum.client.recipe.LeaderElection;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.client.recipe.ServiceRegistry;
import io.kvorum.client.recipe.Subscription;
import io.kvorum.client.recipe.WatchedCache;
import io.kvorum.server.Kvorum;
import io.kvorum.testing.Await;
import io.kvorum.testing.FreePorts;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The recipes through the loss of members, of a quorum, of tokens and of history. */
@Tag("slow")
final class RecipeFaultsTest {
    @AfterEach
    void noThreadIsLeft() {
        awaitNoRecipeThreads();
    }

    /** The leader is killed first, and then each member in turn, so that every connection breaks. */
    @Test
    void allRecipesSurviveKilledMembersLeaderChangesAndExpiredTokens() throws InterruptedException {
        try (TestCluster cluster =
                        TestCluster.of(3).user("app", "secret", "app/").start();
                EtcdClient client = EtcdClient.to(List.of(cluster.endpoints().split(",")))
                        .user("app", "secret")
                        .timeout(LIMIT)
                        .build()) {
            DistributedLock lock = DistributedLock.of(client, "app/lock").withTtl(LONG_TTL);
            DistributedSemaphore semaphore =
                    DistributedSemaphore.of(client, "app/semaphore", 1).withTtl(LONG_TTL);
            LeaderElection election = LeaderElection.of(client, "app/election").withTtl(LONG_TTL);
            ServiceRegistry registry = ServiceRegistry.of(client, "app/service").withTtl(LONG_TTL);
            DistributedCounter counter = DistributedCounter.of(client, "app/counter");
            BlockingQueue<String> calls = new LinkedBlockingQueue<>();
            Ownership held = lock.lock();
            Ownership permit = semaphore.acquire();
            CompletableFuture<Ownership> waiter = lock.lockAsync();
            CompletableFuture<Ownership> permitWaiter = semaphore.acquireAsync();
            try (Candidacy candidacy = election.join("ann", term -> calls.add("elected"), () -> calls.add("lost"));
                    Subscription registration = registry.register("one", "address");
                    WatchedCache<String, String> cache =
                            WatchedCache.of(Keys.strings(client), "app/counter").start()) {
                assertThat(next(calls)).isEqualTo("elected");
                List<Entry<String, String>> queue = awaitQueue(client, "app/lock", 2);

                List<TestMember> victims = new ArrayList<>(cluster.members());
                victims.add(0, cluster.leader());
                for (TestMember victim : victims) {
                    victim.kill();
                    counter.incrementAndGet();
                    victim.start();
                    cluster.awaitAgreement();
                }
                // Setting the password invalidates the user's tokens.
                cluster.client()
                        .auth()
                        .userChangePassword(AuthUserChangePasswordRequest.newBuilder()
                                .setName("app")
                                .setPassword("secret")
                                .build());
                assertThat(counter.incrementAndGet()).isEqualTo(5);

                Await.until(
                        () -> "the cache to follow",
                        () -> cache.get("app/counter").equals(Optional.of("5")));
                assertThat(queue(client, "app/lock")).isEqualTo(queue);
                assertThat(registry.instances()).containsOnlyKeys("one");
                assertThat(candidacy.isLeader()).isTrue();
                assertThat(calls).isEmpty();
                assertThat(List.of(held.lost(), permit.lost(), waiter, permitWaiter))
                        .noneMatch(CompletableFuture::isDone);
                held.close();
                permit.close();
                result(waiter).close();
                result(permitWaiter).close();
            }
            assertThat(Keys.strings(client).getPrefix("app/"))
                    .extracting(Entry::key)
                    .containsExactly("app/counter");
            awaitNoRecipeThreads();
        }
    }

    @Test
    void aMissingPermissionStopsARecipeInsteadOfBeingRetried() {
        try (TestCluster cluster =
                        TestCluster.of(1).user("app", "secret", "app/").start();
                EtcdClient client = EtcdClient.to(List.of(cluster.endpoints()))
                        .user("app", "secret")
                        .timeout(LIMIT)
                        .build();
                Candidacy candidacy = LeaderElection.of(client, "other").join("ann", term -> {}, () -> {})) {
            assertThatThrownBy(() -> DistributedLock.of(client, "other").lock())
                    .hasMessageContaining("permission denied");
            assertThatThrownBy(() -> ServiceRegistry.of(client, "other").register("one", ""))
                    .hasMessageContaining("permission denied");
            assertThatThrownBy(() -> result(candidacy.stopped())).hasMessageContaining("permission denied");
        }
    }

    @Test
    void duringAnOutageALeaderStepsDownAndACacheIsStale() {
        BlockingQueue<String> calls = new LinkedBlockingQueue<>();
        List<Boolean> staleness = new CopyOnWriteArrayList<>();
        try (TestCluster cluster = TestCluster.of(1).start();
                EtcdClient client = EtcdClient.to(List.of(cluster.endpoints()))
                        .timeout(Duration.ofSeconds(3))
                        .build();
                WatchedCache<String, String> cache = WatchedCache.of(Keys.strings(client), "election/")
                        .maxStaleness(Duration.ofSeconds(2))
                        .onStale(staleness::add)
                        .start();
                Candidacy candidacy = LeaderElection.of(client, "election")
                        .withTtl(Duration.ofSeconds(3))
                        .join("ann", term -> calls.add("elected"), () -> calls.add("lost"))) {
            assertThat(next(calls)).isEqualTo("elected");
            cluster.member(1).kill();
            assertThat(next(calls)).isEqualTo("lost");
            Await.until(() -> "a report of staleness", () -> staleness.contains(true));
            assertThatThrownBy(() -> DistributedLock.of(client, "lock").tryLock(Duration.ZERO))
                    .isInstanceOf(EtcdException.class);
            assertThat(cache.isStale()).isTrue();

            cluster.member(1).start();
            assertThat(next(calls)).isEqualTo("elected");
            Await.until(() -> "a report that the cache is current", () -> !staleness.get(staleness.size() - 1));
        }
    }

    /** The new cluster reaches a higher revision than the old one, so resuming the watch would succeed and keep old keys. */
    @Test
    void aCacheReloadsFromAClusterWithAnotherHistory() {
        int port = FreePorts.next();
        BlockingQueue<String> changes = new LinkedBlockingQueue<>();
        Kvorum before = Kvorum.embedded().inMemory().port(port).start();
        try (EtcdClient client = Checks.client(before.clientEndpoint())) {
            client.put("app/old", "1");
            try (WatchedCache<String, String> cache = WatchedCache.of(Keys.strings(client), "app/")
                    .onChange(change ->
                            changes.add(change.key() + "=" + change.value().orElse("deleted")))
                    .start()) {
                assertThat(next(changes)).isEqualTo("app/old=1");
                before.close();
                try (Kvorum after = Kvorum.embedded().inMemory().port(port).start();
                        EtcdClient writer = Checks.client(after.clientEndpoint())) {
                    writer.put("app/new", "1");
                    writer.put("other", "2");
                    assertThat(List.of(next(changes), next(changes))).containsExactly("app/old=deleted", "app/new=1");
                    assertThat(cache.snapshot()).extracting(Entry::key).containsExactly("app/new");
                }
            }
        } finally {
            before.close();
        }
    }

    /** The listener holds the cache up before its watch is created, until the revisions that it needs are compacted. */
    @Test
    void aCacheReloadsAfterACompaction() {
        CompletableFuture<Void> compacted = new CompletableFuture<>();
        BlockingQueue<String> changes = new LinkedBlockingQueue<>();
        try (TestCluster cluster = TestCluster.of(1).start()) {
            Keys<String, String> keys = Keys.strings(cluster.client());
            keys.put("app/a", "1");
            try (WatchedCache<String, String> cache = WatchedCache.of(keys, "app/")
                    .onChange(change -> {
                        changes.add(change.key() + "=" + change.value().orElse("deleted"));
                        compacted.join();
                    })
                    .start()) {
                keys.put("app/b", "1");
                keys.delete("app/a");
                long last = keys.put("app/b", "2");
                cluster.client()
                        .kv()
                        .compact(CompactionRequest.newBuilder()
                                .setRevision(last)
                                .setPhysical(true)
                                .build());
                compacted.complete(null);
                assertThat(Stream.generate(() -> next(changes)).limit(3))
                        .containsExactly("app/a=1", "app/a=deleted", "app/b=2");
            }
        }
    }
}
