package io.kvorum.e2e.client.recipe;

import static io.kvorum.e2e.client.recipe.Checks.LONG_TTL;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.recipe.Candidacy;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.DistributedSemaphore;
import io.kvorum.client.recipe.Leader;
import io.kvorum.client.recipe.LeaderElection;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.client.recipe.ServiceRegistry;
import io.kvorum.client.recipe.Subscription;
import io.kvorum.client.recipe.WatchedCache;
import io.kvorum.server.Kvorum;
import io.kvorum.testing.Await;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Every recipe runs, meets one of etcd's errors on all calls for a while, and must then resume, unless no repair can end that error. */
@Tag("slow")
final class RecipeErrorsTest {
    private static final long SEED = Long.getLong("kvorum.recipes.seed", 1);

    /** The errors that an operator causes or repairs. They are named here so that the test does not rely on the client's table alone. */
    private static final List<ErrorCode> REPAIRABLE = List.of(
            ErrorCode.NOT_SUPPORTED_FOR_LEARNER,
            ErrorCode.NO_SPACE,
            ErrorCode.CORRUPT,
            ErrorCode.PERMISSION_DENIED,
            ErrorCode.AUTH_FAILED,
            ErrorCode.INVALID_AUTH_TOKEN);

    private record Running(String name, CompletableFuture<?> stopped, BooleanSupplier hasResumed) {}

    @Test
    void aRecipeStopsOnlyIfItCanNeverSucceed() throws Exception {
        Random random = new Random(SEED);
        ExecutorService threads = Executors.newFixedThreadPool(16);
        try (Kvorum server = Kvorum.embedded().inMemory().port(0).start();
                EtcdClient operator = Checks.client(server.clientEndpoint())) {
            List<Callable<Void>> trials = new ArrayList<>();
            for (ErrorCode code : ErrorCode.values()) {
                int failures = 15 + random.nextInt(30);
                trials.add(() -> {
                    run(server.clientEndpoint(), operator, code, failures);
                    return null;
                });
            }
            for (Future<Void> trial : threads.invokeAll(trials)) {
                trial.get();
            }
        } finally {
            threads.shutdownNow();
        }
    }

    private static void run(String endpoint, EtcdClient operator, ErrorCode code, int failures)
            throws IOException, InterruptedException {
        List<String> warnings = new CopyOnWriteArrayList<>();
        String prefix = code + "/";
        try (FailingProxy proxy = new FailingProxy(endpoint);
                EtcdClient client = EtcdClient.to(List.of(proxy.endpoint()))
                        .timeout(Checks.LIMIT)
                        .tokenSupplier(() -> "token")
                        .warnings(warnings::add)
                        .build()) {
            List<Running> background = startBackgroundRecipes(client, operator, prefix);
            List<Running> recipes = new ArrayList<>(background);
            recipes.addAll(startWaiters(client, operator, proxy, prefix));
            boolean repairable = client.isRepairable(EtcdException.answered(code.status(), code.text()));
            assertThat(repairable || !REPAIRABLE.contains(code))
                    .as("%s is repairable", code)
                    .isTrue();

            proxy.failWith(code);
            // Every recipe now has to write or to read again, and the waiters' turn has come.
            Keys.strings(operator).deletePrefix(prefix);
            Await.until(
                    () -> code + " to be returned",
                    () -> proxy.failures() >= failures
                            || recipes.stream()
                                    .allMatch(recipe -> recipe.stopped().isDone()));
            proxy.repair();
            operator.put(prefix + "cache/key", "new");

            for (Running recipe : recipes) {
                Await.until(
                        () -> recipe.name() + " to resume after " + code + "; warnings: " + warnings,
                        () -> recipe.hasResumed().getAsBoolean()
                                || recipe.stopped().isDone());
                assertThat(repairable && recipe.stopped().isCompletedExceptionally())
                        .as("%s has stopped after %s", recipe.name(), code)
                        .isFalse();
            }
            if (background.stream().anyMatch(recipe -> recipe.stopped().isDone())) {
                assertThat(warnings)
                        .anyMatch(warning -> warning.contains("has stopped") && warning.contains(code.text()));
            }
        }
    }

    private static List<Running> startBackgroundRecipes(EtcdClient client, EtcdClient operator, String prefix)
            throws InterruptedException {
        Subscription registration =
                ServiceRegistry.of(client, prefix + "service").withTtl(LONG_TTL).register("one", "address");
        WatchedCache<String, String> cache =
                WatchedCache.of(Keys.strings(client), prefix + "cache/").start();
        LeaderElection election = LeaderElection.of(client, prefix + "election").withTtl(LONG_TTL);
        Candidacy candidacy = election.join("one", term -> {}, () -> {});
        Await.until(() -> "the first election", candidacy::isLeader);
        long firstTerm = candidacy.leadership().orElseThrow().fencingToken();
        AtomicLong observed = new AtomicLong();
        Subscription observer = election.observe(
                leader -> observed.set(leader.map(Leader::fencingToken).orElse(0L)));
        return List.of(
                new Running(
                        "the registration",
                        registration.stopped(),
                        () -> !ServiceRegistry.of(operator, prefix + "service")
                                .instances()
                                .isEmpty()),
                new Running(
                        "the cache",
                        cache.stopped(),
                        () -> cache.get(prefix + "cache/key").isPresent()),
                new Running(
                        "the candidacy",
                        candidacy.stopped(),
                        () -> candidacy
                                .leadership()
                                .filter(term -> term.fencingToken() > firstTerm)
                                .isPresent()),
                new Running(
                        "the observer",
                        observer.stopped(),
                        () -> candidacy.stopped().isDone() || observed.get() > firstTerm));
    }

    private static List<Running> startWaiters(EtcdClient client, EtcdClient operator, FailingProxy proxy, String prefix)
            throws InterruptedException {
        DistributedLock.of(operator, prefix + "lock").withTtl(LONG_TTL).lock();
        DistributedSemaphore.of(operator, prefix + "permits", 1)
                .withTtl(LONG_TTL)
                .acquire();
        CompletableFuture<Ownership> lock =
                DistributedLock.of(client, prefix + "lock").withTtl(LONG_TTL).lockAsync();
        CompletableFuture<Ownership> permit = DistributedSemaphore.of(client, prefix + "permits", 1)
                .withTtl(LONG_TTL)
                .acquireAsync();
        // Until a waiter knows its place, an error that concerns permissions goes to its caller.
        Await.until(
                () -> "the waiters' watches",
                () -> proxy.hasWatched(prefix + "lock0") && proxy.hasWatched(prefix + "permits0"));
        return List.of(
                new Running("the lock", lock, lock::isDone), new Running("the semaphore", permit, permit::isDone));
    }
}
