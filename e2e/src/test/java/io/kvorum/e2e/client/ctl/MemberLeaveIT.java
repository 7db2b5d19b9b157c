package io.kvorum.e2e.client.ctl;

import static io.kvorum.e2e.fixtures.CtlResult.run;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.e2e.fixtures.CtlResult;
import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.RealEtcd;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class MemberLeaveIT {
    private static final String TIMEOUT = "--command-timeout=60s";

    @Test
    void shrinksAClusterToItsLastMember() {
        // The leader must stay the same until it leaves, even if a member stalls for seconds.
        try (TestCluster cluster = Clusters.of(4).start()) {
            TestMember leader = cluster.leader();
            var others = cluster.members().stream()
                    .filter(member -> !member.equals(leader))
                    .toList();
            TestMember last = others.get(0);
            TestMember stopped = others.get(1);
            TestMember follower = others.get(2);
            stopped.stop();

            assertRefused(run(cluster.endpoints(), "member", "leave"), "single endpoint");
            assertRefused(run(last.endpoint(), "member", "leave", TIMEOUT, leader.name(), "typo"), "no member typo");
            assertRefused(
                    run(
                            last.endpoint(),
                            "member",
                            "leave",
                            TIMEOUT,
                            leader.name(),
                            stopped.name(),
                            follower.name(),
                            last.name()),
                    "last voting member");
            assertThat(run(last.endpoint(), "member", "list").out().lines()).hasSize(4);

            assertThat(run(follower.endpoint(), "member", "leave", TIMEOUT).out())
                    .contains("removed from")
                    .doesNotContain("Leadership");
            // Removing the leader first would leave one of two members running.
            CtlResult two = run(last.endpoint(), "member", "leave", TIMEOUT, leader.name(), stopped.name());
            assertThat(two.status()).as(two.error()).isZero();
            assertThat(two.out()).containsSubsequence("removed from", "Leadership transferred", "removed from");
            assertThat(run(last.endpoint(), "member", "list").out().lines())
                    .singleElement()
                    .asString()
                    .contains(last.name());

            CtlResult again = run(last.endpoint(), "member", "leave", "--ignore-missing", leader.name());
            assertThat(again.status()).isZero();
            assertThat(again.error()).contains(leader.name() + " is not in the cluster");
            assertRefused(run(last.endpoint(), "member", "leave"), "last voting member");
            assertRefused(
                    run(stopped.endpoint(), "member", "leave", "--ignore-missing", "--command-timeout=300ms"),
                    "cannot identify the member within --command-timeout");
        }
    }

    @Test
    void removesTheLeaderOfAnEtcdCluster(@TempDir Path directory) throws Exception {
        Path program = Programs.require("etcd");
        String a = "http://127.0.0.1:" + ServerProcess.freePort();
        String b = "http://127.0.0.1:" + ServerProcess.freePort();
        String founders = "a=" + a + ",b=" + b;
        Path first = Files.createDirectory(directory.resolve("a"));
        Path second = Files.createDirectory(directory.resolve("b"));
        var starting = CompletableFuture.supplyAsync(
                () -> etcd(program, first, "a", a, founders), task -> new Thread(task).start());
        try (RealEtcd other = etcd(program, second, "b", b, founders);
                RealEtcd one = starting.join()) {
            boolean leads = run(one.endpoint(), "endpoint", "status").out().contains("true");
            CtlResult left = run((leads ? one : other).endpoint(), "member", "leave", TIMEOUT);
            assertThat(left.status()).as(left.error()).isZero();
            assertThat(left.out()).containsSubsequence("Leadership transferred", "removed from");
            assertThat(run((leads ? other : one).endpoint(), "member", "list")
                            .out()
                            .lines())
                    .hasSize(1);
        }
    }

    private static RealEtcd etcd(Path program, Path directory, String name, String peerUrl, String founders) {
        return RealEtcd.start(
                program,
                directory,
                "--name=" + name,
                "--listen-peer-urls=" + peerUrl,
                "--initial-advertise-peer-urls=" + peerUrl,
                "--initial-cluster=" + founders);
    }

    private static void assertRefused(CtlResult result, String reason) {
        assertThat(result.status()).isNotZero();
        assertThat(result.error()).contains(reason);
    }
}
