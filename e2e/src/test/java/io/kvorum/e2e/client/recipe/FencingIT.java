package io.kvorum.e2e.client.recipe;

import static io.kvorum.e2e.client.recipe.Checks.LONG_TTL;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.error.EtcdException;
import io.kvorum.client.error.FencedException;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A holder that is paused past its lease cannot write. {@code -Dkvorum.fencing.rounds=10000} runs the long version. */
final class FencingIT {
    private static final int ROUNDS = Integer.getInteger("kvorum.fencing.rounds", 300);

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES) // for the long version
    void whileMembersAreKilledAndCutOff() {
        Random random = new Random(1);
        AtomicInteger faults = new AtomicInteger();
        try (TestCluster cluster = TestCluster.of(3).start();
                EtcdClient client = EtcdClient.of(cluster.endpoints().split(","))) {
            new FencingRounds(client, "fencing").run(ROUNDS, () -> {
                TestMember victim = faults.get() % 4 < 2 ? cluster.leader() : cluster.member(1 + random.nextInt(3));
                if (faults.getAndIncrement() % 2 == 0) {
                    victim.kill();
                    cluster.leader();
                    victim.start();
                } else {
                    victim.isolate();
                    cluster.leader();
                    cluster.heal();
                }
                cluster.awaitAgreement();
                // A new leader extends all leases, so they need a quiet period to expire.
                awaitExpiry(cluster);
            });
        }
        assertThat(faults).hasValueGreaterThanOrEqualTo(2);
    }

    private static void awaitExpiry(TestCluster cluster) {
        try (EtcdClient leader = Checks.client(cluster.leader().endpoint())) {
            KeptLease lease = leader.keep(Duration.ofSeconds(3));
            lease.close();
            LeaseTimeToLiveRequest request =
                    LeaseTimeToLiveRequest.newBuilder().setID(lease.id()).build();
            Await.until(
                    () -> "a lease to expire",
                    () -> leader.lease().leaseTimeToLive(request).getTTL() < 0);
        } catch (EtcdException leaderChanged) {
            // The next fault comes earlier.
        }
    }

    /** Holds a lock, and writes when it is told to. */
    static final class Holder {
        private Holder() {}

        public static void main(String[] arguments) throws InterruptedException {
            try (EtcdClient client = Checks.client(arguments[0]);
                    Ownership held = DistributedLock.of(client, "lock")
                            .withTtl(Duration.ofSeconds(2))
                            .lock()) {
                System.out.println("holding");
                Await.until(() -> "the signal", () -> client.get("write now").isPresent());
                assertThatThrownBy(() -> held.keys().put("resource", "paused")).isInstanceOf(FencedException.class);
                held.lost().join();
            }
        }
    }

    @Test
    void afterAProcessWasStopped(@TempDir Path directory) throws InterruptedException {
        try (TestCluster cluster = TestCluster.of(1).start();
                ChildProcess holder = ChildProcess.start(
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Holder.class.getName(),
                                cluster.endpoints()),
                        directory,
                        directory.resolve("holder.log"),
                        Map.of())) {
            Await.until(holder::log, () -> holder.log().contains("holding"));
            holder.signal("STOP");
            try (Ownership successor = DistributedLock.of(cluster.client(), "lock")
                    .withTtl(LONG_TTL)
                    .lock()) {
                successor.keys().put("resource", "successor");
                cluster.put("write now", "");
                holder.signal("CONT");
                assertThat(holder.exitStatus()).as(holder::log).isZero();
            }
            assertThat(cluster.get("resource")).contains("successor");
        }
    }
}
