package io.kvorum.benchmarks.interfaces;

import static io.kvorum.benchmarks.growth.Session.expect;

import java.io.Closeable;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Times Kvorum's Java client and jetcd, both against the same member of Kvorum. */
public final class ClientRows {
    private static final String API = "Java client";

    /** What both clients can do. */
    interface JavaClient extends Closeable {
        void put(String key, String value) throws Exception;

        CompletableFuture<?> putAsync(String key, String value);

        String get(String key) throws Exception;

        /** Returns the number of entries. */
        int getPrefix(String prefix) throws Exception;

        void deletePrefix(String prefix) throws Exception;

        /** Puts all keys in one transaction, if the first one is absent. */
        boolean putIfAbsent(List<String> keys, String value) throws Exception;

        /** Calls the listener for each change under the prefix, from a revision on. */
        AutoCloseable watch(String prefix, long revision, Runnable listener);

        /** Acquires a lock with a new lease. */
        AutoCloseable lock(String name) throws Exception;

        /** Wins an election with a new lease. */
        AutoCloseable campaign(String name) throws Exception;

        long increment(String key) throws Exception;
    }

    private ClientRows() {}

    public static void measure(Product kvorum, Turns turns) throws IOException, InterruptedException {
        try (Store store = new Store(kvorum);
                OwnClient own = new OwnClient(Http.url(store.address()));
                JavaClient jetcd = new Jetcd(Http.url(store.address()))) {
            turns.warmUp(store.server());
            List<JavaClient> clients = List.of(own, jetcd);
            for (Size size : Size.values()) {
                store.grow(turns.untimed(size));
                turns.warm(API, size, clients, ClientRows::values);
                turns.warm(API, size, clients, (client, timer) -> prefixes(store, client, timer));
                turns.warm(API, size, clients, ClientRows::recipes);
                turns.warm(API, size, List.of(own), (client, timer) -> client.timeRecipes(store, timer));
            }
        }
    }

    private static void values(JavaClient client, Timer timer) throws Exception {
        String value = Data.value(timer.pick(100, 200_000)).toStringUtf8();
        timer.run("put", () -> client.put("single", value));
        expect("value", value, timer.get("get", () -> client.get("single")));
    }

    private static void prefixes(Store store, JavaClient client, Timer timer) throws Exception {
        int count = timer.pick(1, 2_000);
        List<String> keys = IntStream.range(0, count)
                .mapToObj(n -> Data.key(Data.SCRATCH, n))
                .toList();
        String value = Data.value(256).toStringUtf8();
        long revision = store.revision() + 1;
        timer.run(
                "asynchronous puts",
                () -> CompletableFuture.allOf(keys.stream()
                                .map(key -> client.putAsync(key, value))
                                .toArray(CompletableFuture<?>[]::new))
                        .join());
        expect("entries", count, timer.get("get a prefix", () -> client.getPrefix(Data.SCRATCH)));
        timer.get("watch from a revision", () -> {
                    CountDownLatch events = new CountDownLatch(count);
                    AutoCloseable watch = client.watch(Data.SCRATCH, revision, events::countDown);
                    expect("all events", true, events.await(Store.TIMEOUT_SECONDS, TimeUnit.SECONDS));
                    return watch;
                })
                .close();
        timer.run("delete a prefix", () -> client.deletePrefix(Data.SCRATCH));
        List<String> some = keys.subList(0, Math.min(count, 100));
        expect("success", true, timer.get("transaction", () -> client.putIfAbsent(some, value)));
        client.deletePrefix(Data.SCRATCH);
    }

    /** With the large input, threads compete. */
    private static void recipes(JavaClient client, Timer timer) throws Exception {
        int threads = timer.pick(1, 20);
        timer.run(
                "lock and unlock",
                () -> inParallel(threads, () -> client.lock("lock").close()));
        timer.run(
                "campaign and resign",
                () -> inParallel(threads, () -> client.campaign("election").close()));
        timer.run("increment a counter", () -> inParallel(threads, () -> client.increment("counter")));
    }

    static void inParallel(int threads, Timer.Action action) throws Exception {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        try {
            Callable<Boolean> task = () -> {
                action.run();
                return true;
            };
            for (Future<Boolean> result :
                    pool.invokeAll(Collections.nCopies(threads, task), Store.TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                result.get();
            }
        } finally {
            pool.shutdownNow();
        }
    }
}
