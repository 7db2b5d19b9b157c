package io.kvorum.e2e.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.grpc.StatusRuntimeException;
import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.PluginJar;
import io.kvorum.examples.counter.CounterGrpc;
import io.kvorum.examples.counter.CounterPlugin;
import io.kvorum.examples.counter.IncrementRequest;
import io.kvorum.tck.Await;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The example runs in real servers, loaded from a jar. */
@Tag("deep")
final class CounterServersIT {
    private static final int CLIENTS_PER_MEMBER = 4;
    private static final int KILLS = Integer.getInteger("kvorum.counter.kills", 2);

    private final Queue<Long> values = new ConcurrentLinkedQueue<>();
    private final AtomicInteger failedCalls = new AtomicInteger();
    private final AtomicBoolean stopped = new AtomicBoolean();

    @Test
    void noIncrementIsLostOrRepeatedWhenLeadersAreKilled(@TempDir Path directory) throws Exception {
        Path plugins = Files.createDirectory(directory.resolve("plugins"));
        PluginJar.write(
                plugins.resolve("counter.jar"),
                CounterPlugin.class,
                "(Counter(Plugin|Service|Proto)|Increment).*\\.class");
        ExecutorService clients = Executors.newCachedThreadPool();
        try (TestCluster cluster =
                Clusters.start(directory, 3, "--plugin-dir=" + plugins, "--services=counter", "--warm-up=0s")) {
            cluster.put("name", "not a number");
            String url = cluster.follower().endpoint() + "/v3/counter/increment";
            assertThat(Http.post(url, "{\"key\": \"other\"}").body()).contains("\"value\":\"1\"");
            assertThat(Http.post(url, "{\"key\": \"name\"}").body()).contains("is not a number");

            for (TestMember member : cluster.members()) {
                for (int client = 0; client < CLIENTS_PER_MEMBER; client++) {
                    clients.execute(() -> incrementUntilStopped(member));
                }
            }
            for (int kill = 0; kill < KILLS; kill++) {
                awaitMoreIncrements();
                TestMember leader = cluster.leader();
                leader.kill();
                awaitMoreIncrements();
                leader.launch();
                leader.awaitReady();
            }
            stopped.set(true);
            clients.shutdown();
            assertThat(clients.awaitTermination(90, TimeUnit.SECONDS)).isTrue();

            long stored = Long.parseLong(cluster.get("visits").orElseThrow());
            assertThat(List.copyOf(values)).doesNotHaveDuplicates().allMatch(value -> value <= stored);
            assertThat(stored).isBetween((long) values.size(), (long) values.size() + failedCalls.get());
        } finally {
            stopped.set(true);
            clients.shutdownNow();
        }
    }

    private void awaitMoreIncrements() {
        int before = values.size();
        Await.until(() -> values.size() > before + 200, 120, "increments");
    }

    private void incrementUntilStopped(TestMember member) {
        ManagedChannel channel = ManagedChannelBuilder.forTarget(
                        URI.create(member.endpoint()).getAuthority())
                .usePlaintext()
                .build();
        IncrementRequest request =
                IncrementRequest.newBuilder().setKey("visits").build();
        while (!stopped.get()) {
            try {
                // A call waits for the connection, so that few fail, and the bound on the stored value is tight.
                values.add(CounterGrpc.newBlockingStub(channel)
                        .withWaitForReady()
                        .withDeadlineAfter(20, TimeUnit.SECONDS)
                        .increment(request)
                        .getValue());
            } catch (StatusRuntimeException unknownOutcome) {
                failedCalls.incrementAndGet();
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
        }
        channel.shutdownNow();
    }
}
