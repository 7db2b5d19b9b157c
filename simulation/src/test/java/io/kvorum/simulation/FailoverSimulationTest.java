package io.kvorum.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.spi.MemberId;
import io.kvorum.tck.sim.disk.CrashLoss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.random.RandomGenerator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The leader fails while the clients of both followers have requests in progress. Times are virtual. */
@Tag("slow")
final class FailoverSimulationTest {
    private static final int SEEDS = 20;
    private static final PutRequest PUT = ThreeMembers.put(1);
    private static final RangeRequest READ =
            RangeRequest.newBuilder().setKey(PUT.getKey()).build();

    @ParameterizedTest(name = "hint: {0}")
    @CsvSource({"true, 20", "false, 1300"})
    void everyRequestSucceedsOnce(boolean hinted, int milliseconds) {
        for (int seed = 1; seed <= SEEDS; seed++) {
            ThreeMembers cluster = new ThreeMembers(seed, DefaultParts.raft());
            RandomGenerator random = cluster.simulation.random("test");
            long term = cluster.term();
            List<CompletableFuture<?>> calls = new ArrayList<>();
            for (int i = 0; i < 10; i++) {
                if (i == 7) {
                    cluster.nodes.get(0).crash(CrashLoss.NOTHING);
                }
                calls.add(cluster.send(1 + i % 2, PUT));
                calls.add(cluster.send(1 + i % 2, READ));
                cluster.simulation.runFor(Duration.ofNanos(random.nextInt(500_000)));
            }
            for (int follower = 1; hinted && follower <= 2; follower++) {
                hint(cluster, follower);
                cluster.simulation.runFor(Duration.ofNanos(random.nextInt(1_000_000)));
            }
            cluster.simulation.runFor(Duration.ofMillis(milliseconds));

            assertThat(calls)
                    .as("seed %d", seed)
                    .allSatisfy(call -> assertThat(call).isCompleted());
            assertThat(cluster.<RangeAnswer>call(1, READ).header().revision()).isEqualTo(11);
            assertThat(cluster.term()).isEqualTo(term + 1);
        }
    }

    @Test
    void oneWrongHintCausesNoElection() {
        ThreeMembers cluster = new ThreeMembers(1, DefaultParts.raft());
        long term = cluster.term();
        for (int i = 0; i < 10; i++) {
            hint(cluster, 1 + i % 2);
            cluster.call(1 + i % 2, PUT);
            cluster.simulation.runFor(Duration.ofMillis(230));
        }
        assertThat(cluster.term()).isEqualTo(term);
    }

    private static void hint(ThreeMembers cluster, int follower) {
        cluster.network.hintGone(
                cluster.nodes.get(0).id(), cluster.nodes.get(follower).id());
    }

    @Test
    void aWriteThatASnapshotMayContainIsNotRepeated() {
        ThreeMembers cluster = new ThreeMembers(1, DefaultParts.raft());
        MemberId deaf = cluster.nodes.get(1).id();
        cluster.network.cut(cluster.nodes.get(0).id(), deaf);
        cluster.network.cut(cluster.nodes.get(2).id(), deaf);
        CompletableFuture<?> unseen = cluster.send(1, PUT);
        for (int i = 0; i < 200; i++) {
            cluster.call(0, PUT);
        }
        cluster.nodes.get(0).consensus().transferLeadership(cluster.nodes.get(2).id());
        cluster.simulation.runFor(Duration.ofMillis(100));
        cluster.network.heal();
        cluster.simulation.runFor(Duration.ofSeconds(2));
        cluster.call(1, PUT);
        cluster.simulation.runFor(Duration.ofSeconds(8));

        assertThat(unseen).isCompletedExceptionally();
        assertThat(cluster.<RangeAnswer>call(1, READ).header().revision()).isEqualTo(203);
    }
}
