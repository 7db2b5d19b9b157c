package io.kvorum.e2e.client.recipe;

import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.client.ClientListener;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.keys.Entry;
import io.kvorum.client.keys.Keys;
import io.kvorum.testing.Await;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** Waits and clients that the tests of this package share. */
final class Checks {
    /** Longer than any test, so that a busy machine never makes a lease expire. */
    static final Duration LONG_TTL = Duration.ofMinutes(10);

    static final Duration LIMIT = Duration.ofSeconds(90);

    private Checks() {}

    static EtcdClient client(String endpoints) {
        return EtcdClient.to(List.of(endpoints.split(","))).timeout(LIMIT).build();
    }

    /** A client that runs an action after each call. */
    static EtcdClient client(String endpoint, Runnable afterCall) {
        return EtcdClient.to(List.of(endpoint))
                .timeout(LIMIT)
                .listener(new ClientListener() {
                    @Override
                    public void callEnded(EndedCall call) {
                        afterCall.run();
                    }
                })
                .build();
    }

    static <T> T result(CompletableFuture<T> future) {
        Await.until(() -> "a future to complete", future::isDone);
        return future.join();
    }

    static <T> T next(BlockingQueue<T> queue) {
        return Await.answer(LIMIT, () -> "a callback", () -> Optional.ofNullable(queue.poll()));
    }

    /** The keys under {@code name + "/"}, oldest first. */
    static List<Entry<String, String>> queue(EtcdClient client, String name) {
        return Keys.strings(client).getPrefix(name + "/").stream()
                .sorted(Comparator.comparingLong(Entry::createRevision))
                .toList();
    }

    static List<Entry<String, String>> awaitQueue(EtcdClient client, String name, int length) {
        return Await.answer(
                LIMIT,
                () -> length + " keys in " + queue(client, name),
                () -> Optional.of(queue(client, name)).filter(keys -> keys.size() == length));
    }

    static void revoke(EtcdClient client, long lease) {
        client.lease().leaseRevoke(LeaseRevokeRequest.newBuilder().setID(lease).build());
    }

    static Set<Thread> recipeThreads() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("etcd-client task"))
                .collect(Collectors.toSet());
    }

    static void awaitNoRecipeThreads() {
        Await.until(() -> "the end of " + recipeThreads(), () -> recipeThreads().isEmpty());
    }
}
