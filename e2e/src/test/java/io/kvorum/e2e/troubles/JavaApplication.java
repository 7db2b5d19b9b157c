package io.kvorum.e2e.troubles;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.testing.Await;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

/** The application of {@code src/test/go/application}, with Kvorum's client and its default options. */
final class JavaApplication implements AutoCloseable {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(1);
    private static final Duration REQUEST_PAUSE = Duration.ofMillis(200);
    private static final Duration RETRY_PAUSE = Duration.ofMillis(50);
    private static final Duration EVENT_TIMEOUT = Duration.ofSeconds(20);

    private final String key = "java-" + UUID.randomUUID();
    private final EtcdClient client;
    private final Ownership lock;
    private final CompletableFuture<Harm> harm;

    /** The number of the key's versions that the watch has delivered in order. */
    private final AtomicLong watched = new AtomicLong();

    private volatile boolean finishing;
    private long longestPauseNanos;

    JavaApplication(List<String> endpoints) throws Exception {
        client = EtcdClient.to(endpoints).build();
        lock = retry(() -> DistributedLock.of(client, key + "-lock").lock());
        WatchCreateRequest watch = WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .build();
        retry(() -> client.watch(
                watch,
                response -> response.getEventsList()
                        .forEach(event -> watched.compareAndSet(
                                event.getKv().getVersion() - 1, event.getKv().getVersion())),
                Throwable::printStackTrace));
        longestPauseNanos = 0;
        harm = client.async(this::run);
    }

    private Harm run() throws Exception {
        long written;
        do {
            retry(() -> client.within(REQUEST_TIMEOUT).put(key, ""));
            written = get(key).getKvs(0).getVersion();
            Await.pause(REQUEST_PAUSE);
        } while (!finishing);
        long lost = lock.isHeld() ? 1 - get(lock.key()).getCount() : 1;
        long last = written;
        Await.holdsWithin(EVENT_TIMEOUT, () -> watched.get() >= last);
        return new Harm(
                lost,
                Math.max(0, last - watched.get()),
                Duration.ofNanos(longestPauseNanos).toMillis());
    }

    private RangeResponse get(String name) throws Exception {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(name)).build();
        return retry(() -> client.within(REQUEST_TIMEOUT).kv().range(request));
    }

    private <T> T retry(Callable<T> request) throws Exception {
        long began = System.nanoTime();
        while (true) {
            try {
                T response = request.call();
                longestPauseNanos = Math.max(longestPauseNanos, System.nanoTime() - began);
                return response;
            } catch (EtcdException failure) {
                if (System.nanoTime() - began > Duration.ofMinutes(1).toNanos()) {
                    throw failure;
                }
                Await.pause(RETRY_PAUSE);
            }
        }
    }

    /** The result is complete after further requests have succeeded. */
    CompletableFuture<Harm> finish() {
        finishing = true;
        return harm;
    }

    @Override
    public void close() {
        client.close();
    }
}
