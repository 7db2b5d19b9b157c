package io.kvorum.e2e.essential;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.e2e.fixtures.GrpcClient;
import io.kvorum.testing.Await;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients that do not retry write and read through the followers while leaders are killed and frozen. */
final class FailoverIT {
    private static final int CLIENTS = 8;
    private static final int ROUNDS = Integer.getInteger("kvorum.failover.rounds", 2);

    @Test
    void noRequestFailsOrIsRepeated(@TempDir Path directory) throws Exception {
        try (TestCluster cluster = Clusters.start(directory, 3, "--election-timeout=2000")) {
            for (int round = 0; round < ROUNDS; round++) {
                failUnderLoad(cluster, "kill-" + round, TestMember::kill).start();
                failUnderLoad(cluster, "freeze-" + round, TestMember::pause).resume();
            }
        }
    }

    private static TestMember failUnderLoad(TestCluster cluster, String key, Consumer<TestMember> fault)
            throws Exception {
        cluster.awaitAgreement();
        TestMember leader = cluster.leader();
        List<GrpcClient> followers = cluster.othersThan(leader).stream()
                .map(member -> new GrpcClient(member.endpoint()))
                .toList();
        AtomicLong acknowledged = new AtomicLong();
        AtomicLong wanted = new AtomicLong(Long.MAX_VALUE);
        ExecutorService threads = Executors.newFixedThreadPool(CLIENTS);
        try {
            List<Future<?>> clients = new ArrayList<>();
            for (int i = 0; i < CLIENTS; i++) {
                GrpcClient client = followers.get(i % 2);
                clients.add(threads.submit(() -> {
                    do {
                        long revision = client.put(key, "value");
                        assertThat(client.get(key).getKvs(0).getModRevision()).isGreaterThanOrEqualTo(revision);
                    } while (acknowledged.incrementAndGet() < wanted.get());
                }));
            }
            Await.until(cluster::logs, () -> acknowledged.get() > 100);
            fault.accept(leader);
            wanted.set(acknowledged.get() + 100);
            for (Future<?> client : clients) {
                client.get();
            }
            assertThat(followers.get(0).get(key).getKvs(0).getVersion()).isEqualTo(acknowledged.get());
            return leader;
        } finally {
            threads.shutdownNow();
            followers.forEach(GrpcClient::close);
        }
    }
}
