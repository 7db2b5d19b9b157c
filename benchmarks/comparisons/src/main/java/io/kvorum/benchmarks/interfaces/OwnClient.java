package io.kvorum.benchmarks.interfaces;

import static io.kvorum.benchmarks.growth.Session.expect;

import com.google.common.collect.ImmutableMap;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.keys.Transaction;
import io.kvorum.client.recipe.Claim;
import io.kvorum.client.recipe.DistributedBarrier;
import io.kvorum.client.recipe.DistributedCounter;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.DistributedQueue;
import io.kvorum.client.recipe.DistributedReadWriteLock;
import io.kvorum.client.recipe.DistributedSemaphore;
import io.kvorum.client.recipe.LeaderElection;
import io.kvorum.client.recipe.ServiceRegistry;
import io.kvorum.client.recipe.WatchedCache;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Kvorum's client. */
final class OwnClient implements ClientRows.JavaClient {
    private final EtcdClient client;
    private final Keys<String, String> keys;

    OwnClient(String endpoint) {
        client = EtcdClient.of(endpoint);
        keys = Keys.strings(client);
    }

    @Override
    public void put(String key, String value) {
        keys.put(key, value);
    }

    @Override
    public CompletableFuture<?> putAsync(String key, String value) {
        return keys.putAsync(key, value);
    }

    @Override
    public String get(String key) {
        return keys.get(key).orElseThrow();
    }

    @Override
    public int getPrefix(String prefix) {
        return keys.getPrefix(prefix).size();
    }

    @Override
    public void deletePrefix(String prefix) {
        keys.deletePrefix(prefix);
    }

    @Override
    public boolean putIfAbsent(List<String> names, String value) {
        Transaction<String, String> transaction = keys.transaction().ifAbsent(names.get(0));
        for (String name : names) {
            transaction = transaction.put(name, value);
        }
        return transaction.commit().succeeded();
    }

    @Override
    public AutoCloseable watch(String prefix, long revision, Runnable listener) {
        return keys.watchPrefix(prefix, revision, change -> listener.run(), Throwable::printStackTrace);
    }

    @Override
    public AutoCloseable lock(String name) throws InterruptedException {
        return DistributedLock.of(client, name).lock();
    }

    @Override
    public AutoCloseable campaign(String name) throws InterruptedException {
        return LeaderElection.of(client, name).campaign("candidate");
    }

    @Override
    public long increment(String key) {
        return DistributedCounter.of(client, key).incrementAndGet();
    }

    /** Times the recipes that jetcd lacks. With the large input, threads compete. */
    void timeRecipes(Store store, Timer timer) throws Exception {
        int threads = timer.pick(1, 20);
        DistributedQueue<String> queue = DistributedQueue.of(keys, "queue");
        DistributedQueue<String> claims = DistributedQueue.of(keys, "claims");
        DistributedQueue<String> backlog = DistributedQueue.of(keys, "backlog");
        for (long items = store.client().count("backlog/"); items < timer.pick(10, 2_000); items++) {
            backlog.add("job");
        }
        Map<String, Timer.Action> recipes = ImmutableMap.of(
                "read lock",
                () -> DistributedReadWriteLock.of(client, "shared")
                        .readLock()
                        .lock()
                        .close(),
                "semaphore",
                () -> DistributedSemaphore.of(client, "permits", 3).acquire().close(),
                "add to a queue and take",
                () -> {
                    queue.add("job");
                    queue.take();
                },
                "add to a queue, claim and complete",
                () -> work(claims),
                "claim and complete with a backlog",
                () -> work(backlog),
                "register a service",
                () -> ServiceRegistry.of(client, "service")
                        .register("" + store.newId(), "address")
                        .close(),
                "hold and release a barrier",
                () -> {
                    DistributedBarrier barrier = DistributedBarrier.of(client, "barrier-" + store.newId());
                    barrier.hold();
                    barrier.release();
                    barrier.await();
                });
        for (Map.Entry<String, Timer.Action> recipe : recipes.entrySet()) {
            timer.run(recipe.getKey(), () -> ClientRows.inParallel(threads, recipe.getValue()));
        }
        try (WatchedCache<String, String> cache =
                timer.get("start a watched cache", WatchedCache.of(keys, Data.STORED)::start)) {
            expect("cached keys", store.client().count(Data.STORED), (long)
                    cache.snapshot().size());
        }
    }

    private static void work(DistributedQueue<String> queue) throws InterruptedException {
        queue.add("job");
        try (Claim<String> job = queue.claim()) {
            job.complete();
        }
    }

    @Override
    public void close() {
        client.close();
    }
}
