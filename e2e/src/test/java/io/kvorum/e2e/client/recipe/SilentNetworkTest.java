package io.kvorum.e2e.client.recipe;

import static io.kvorum.e2e.client.recipe.Checks.LONG_TTL;
import static io.kvorum.e2e.client.recipe.Checks.awaitQueue;
import static io.kvorum.e2e.client.recipe.Checks.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.recipe.Candidacy;
import io.kvorum.client.recipe.DistributedCounter;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.LeaderElection;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.client.recipe.ServiceRegistry;
import io.kvorum.client.recipe.Subscription;
import io.kvorum.server.Kvorum;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The recipes of a client whose connection stays open but carries nothing. */
@Tag("slow")
final class SilentNetworkTest {
    private static final int ELECTIONS = Integer.getInteger("kvorum.recipes.elections", 20);

    private final Kvorum server = Kvorum.embedded().inMemory().port(0).start();
    private final LossyProxy proxy = new LossyProxy(server.clientEndpoint());
    private final EtcdClient direct = Checks.client(server.clientEndpoint());
    private final EtcdClient proxied = Checks.client(proxy.endpoint());

    SilentNetworkTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        try (server;
                proxy;
                direct) {
            proxied.close();
        }
    }

    /** With the default TTL. Every first observer of a loss blocks, and so does one of an unrelated lease. */
    @Test
    void aLeaderStopsBeforeItsSuccessorStarts() throws InterruptedException {
        CompletableFuture<Void> testOver = new CompletableFuture<>();
        Set<String> working = ConcurrentHashMap.newKeySet();
        Set<String> overlaps = ConcurrentHashMap.newKeySet();
        AtomicInteger successors = new AtomicInteger();
        try {
            for (int i = 0; i < ELECTIONS; i++) {
                String name = "election" + i;
                Candidacy leader = LeaderElection.of(proxied, name)
                        .join(
                                "leader",
                                term -> {
                                    term.lost().thenRun(testOver::join);
                                    working.add(name);
                                },
                                () -> working.remove(name));
                Await.until(() -> "the first leader of " + name, () -> working.contains(name) && leader.isLeader());
            }
            KeptLease closed = proxied.keep(Duration.ofSeconds(10));
            Ownership unrenewed = DistributedLock.of(proxied, "lock").lock(closed);
            working.add("lock");
            unrenewed.lost().thenRun(() -> working.remove("lock"));
            closed.close();
            proxied.keep(Duration.ofSeconds(2)).lost().thenRun(testOver::join);

            proxy.pause();
            for (String name : List.copyOf(working)) {
                LeaderElection.of(direct, name)
                        .withTtl(LONG_TTL)
                        .campaignAsync("successor")
                        .thenRun(() -> {
                            if (working.contains(name)) {
                                overlaps.add(name);
                            }
                            successors.incrementAndGet();
                        });
            }
            Await.until(() -> "all successors, not " + successors, () -> successors.get() == ELECTIONS + 1);
            assertThat(overlaps).isEmpty();
        } finally {
            testOver.complete(null);
        }
    }

    /** The TTL is longer than the test waits. */
    @Test
    void closingIsLimitedByTheTimeoutAndFinishesInTheBackground() throws IOException, InterruptedException {
        EtcdClient impatient = proxied.within(Duration.ofSeconds(1));
        Ownership held =
                DistributedLock.of(impatient, "app/lock").withTtl(LONG_TTL).lock();
        Subscription registration =
                ServiceRegistry.of(impatient, "app/service").withTtl(LONG_TTL).register("one", "");
        Candidacy candidacy =
                LeaderElection.of(impatient, "app/election").withTtl(LONG_TTL).join("ann", term -> {}, () -> {});
        Await.until(() -> "the election", candidacy::isLeader);

        proxy.pause();
        Stream.<AutoCloseable>of(held, registration, candidacy)
                .map(recipe -> direct.async(() -> {
                    recipe.close();
                    return true;
                }))
                .toList()
                .forEach(Checks::result);

        proxy.disconnect();
        proxy.resume();
        awaitQueue(direct, "app", 0);
    }

    @Test
    void incrementsThatWaitForAWriteShareTheNextOne() {
        DistributedCounter counter = DistributedCounter.of(proxied, "counter");
        assertThat(counter.get()).isZero();
        proxy.pause();
        List<CompletableFuture<Long>> values = new ArrayList<>();
        for (int i = 0; i < 50; i++) {
            CompletableFuture<Thread> caller = new CompletableFuture<>();
            values.add(direct.async(() -> {
                caller.complete(Thread.currentThread());
                return counter.incrementAndGet();
            }));
            Set<Thread.State> parked = Set.of(Thread.State.WAITING, Thread.State.TIMED_WAITING);
            Await.until(
                    () -> "the caller to wait",
                    () -> parked.contains(result(caller).getState()));
        }
        proxy.resume();

        assertThat(values.stream().map(Checks::result)).doesNotHaveDuplicates().allMatch(value -> value <= 50);
        assertThat(Keys.strings(direct).entry("counter").orElseThrow().version())
                .isLessThan(10);
    }
}
