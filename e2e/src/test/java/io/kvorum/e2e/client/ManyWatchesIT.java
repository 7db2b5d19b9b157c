package io.kvorum.e2e.client;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.Watcher;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One client has far more streams than one connection allows. */
final class ManyWatchesIT {
    private static final int WATCHES = Integer.getInteger("kvorum.client.watches", 10_000);

    private final ExecutorService threads = Executors.newFixedThreadPool(100);

    @AfterEach
    void stopThreads() {
        threads.shutdownNow();
    }

    @Test
    void watchesAndALockSurviveARollingRestart(@TempDir Path directory) throws InterruptedException {
        WatchCreateRequest request = WatchCreateRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8("key"))
                .build();
        try (TestCluster cluster = Clusters.of(3)
                        .directory(directory)
                        .setting("max-concurrent-streams", "128")
                        .start();
                EtcdClient client = EtcdClient.to(List.of(cluster.endpoints().split(",")))
                        .timeout(Duration.ofSeconds(90))
                        .build();
                Ownership lock = DistributedLock.of(client, "lock").lock()) {
            List<Watcher> watchers = forEachWatch(i -> client.watch(request));

            for (TestMember member : cluster.members()) {
                member.stop();
                long revision = client.put("key", member.name());
                member.start();

                assertThat(forEachWatch(
                                i -> watchers.get(i).next().getEvents(0).getKv().getModRevision()))
                        .containsOnly(revision);
            }

            assertThat(lock.isHeld()).isTrue();
            lock.keys().put("guarded", "write");
        }
    }

    private <T> List<T> forEachWatch(IntFunction<T> action) {
        List<CompletableFuture<T>> results = IntStream.range(0, WATCHES)
                .mapToObj(i -> CompletableFuture.supplyAsync(() -> action.apply(i), threads))
                .toList();
        return results.stream().map(CompletableFuture::join).toList();
    }
}
