package io.kvorum.e2e.client.recipe;

import static io.kvorum.e2e.client.recipe.Checks.LONG_TTL;
import static io.kvorum.e2e.client.recipe.Checks.awaitQueue;
import static io.kvorum.e2e.client.recipe.Checks.result;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.client.EtcdClient;
import io.kvorum.client.KeptLease;
import io.kvorum.client.keys.Keys;
import io.kvorum.client.recipe.DistributedLock;
import io.kvorum.client.recipe.Ownership;
import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.e2e.fixtures.PackagedServer;
import io.kvorum.testing.Await;
import io.kvorum.testing.ChildProcess;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A real member is stopped by a signal for longer than the TTL, together with one of its clients. */
final class PausedMemberIT {
    private static final Duration TTL = Duration.ofSeconds(6);

    @Test
    void aRenewedLeaseSurvivesAndAHolderStopsBeforeItsSuccessorStarts(@TempDir Path directory)
            throws InterruptedException {
        PackagedServer.require();
        try (TestCluster cluster = Clusters.start(directory, 1, Clusters.FAST_ELECTIONS);
                EtcdClient client = Checks.client(cluster.endpoints())) {
            TestMember member = cluster.member(1);
            long lease = client.lease()
                    .leaseGrant(LeaseGrantRequest.newBuilder()
                            .setTTL(TTL.toSeconds())
                            .build())
                    .getID();
            KeptLease untilStarted = client.keep(lease, response -> {});
            Keys.strings(client).withLease(lease).put("kept", "");
            try (ChildProcess keepAlive = keepAlive(member, lease, directory)) {
                Await.until(keepAlive::log, () -> renewals(keepAlive) > 0);
                untilStarted.close();
                Ownership holder =
                        DistributedLock.of(client, "lock").withTtl(TTL).lock();
                CompletableFuture<Void> lost = holder.lost();
                CompletableFuture<Boolean> stoppedFirst = DistributedLock.of(client, "lock")
                        .withTtl(LONG_TTL)
                        .lockAsync()
                        .thenApply(successor -> lost.isDone() && !holder.isHeld());
                awaitQueue(client, "lock", 2);

                KeptLease pause = client.keep(TTL.plusSeconds(2));
                keepAlive.signal("STOP");
                member.pause();
                result(pause.lost());
                long before = renewals(keepAlive);
                member.resume();
                keepAlive.signal("CONT");

                assertThat(result(stoppedFirst)).isTrue();
                Await.until(keepAlive::log, () -> renewals(keepAlive) > before + 1 || !keepAlive.isAlive());
                assertThat(keepAlive.isAlive()).as(keepAlive::log).isTrue();
                assertThat(client.get("kept")).isPresent();
            }
        }
    }

    private static ChildProcess keepAlive(TestMember member, long lease, Path directory) {
        return ChildProcess.start(
                List.of(
                        PackagedServer.HOME.resolve("bin/kvorumctl").toString(),
                        "--endpoints=" + member.endpoint(),
                        "lease",
                        "keep-alive",
                        Long.toHexString(lease)),
                directory,
                directory.resolve("keep-alive.log"),
                Map.of("JAVA_HOME", System.getProperty("java.home")));
    }

    private static long renewals(ChildProcess keepAlive) {
        return keepAlive
                .log()
                .lines()
                .filter(line -> line.contains("keepalived"))
                .count();
    }
}
