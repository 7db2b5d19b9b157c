package io.kvorum.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.AuthEnableRequest;
import io.kvorum.api.etcdserverpb.AuthUserAddRequest;
import io.kvorum.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.kvorumpb.ClusterHealthRequest;
import io.kvorum.api.kvorumpb.ClusterHealthResponse;
import io.kvorum.simulation.client.ProgressCheck;
import io.kvorum.simulation.client.ProgressCheck.Trouble;
import io.kvorum.simulation.client.SimulatedUser;
import io.kvorum.simulation.invariant.Violations;
import io.kvorum.simulation.node.Parts;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.simulation.part.PeerDecorator;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.SnapshotSource;
import io.kvorum.tck.sim.RecordedMetrics;
import io.kvorum.tck.sim.disk.CrashLoss;
import io.kvorum.tck.sim.disk.SimulatedWalFactory;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** One member has a disk or network problem, in virtual time. */
@Tag("slow")
final class ProgressSimulationTest {
    private static final Duration MINUTE = Duration.ofMinutes(1);

    @ParameterizedTest
    @EnumSource
    void theOthersServeAndTheMemberRecovers(Trouble trouble) {
        assertThat(violations(DefaultParts.raft(), trouble, 0)).isEmpty();
        assertThat(violations(DefaultParts.raft(), trouble, 1)).isEmpty();
    }

    private static List<String> violations(Parts parts, Trouble trouble, int victim) {
        ThreeMembers cluster = new ThreeMembers(1, parts);
        Violations violations = new Violations(sentence -> {});
        new ProgressCheck(
                        cluster.simulation,
                        new SimulatedUser(cluster.simulation, "root"),
                        violations,
                        trouble,
                        cluster.nodes.get(victim),
                        cluster.nodes.get(2))
                .run();
        return violations.sentences();
    }

    @Test
    void noLeaderStepsDownIfAllAreStalled() {
        ThreeMembers cluster = new ThreeMembers(1, DefaultParts.raft());
        long term = cluster.term();
        cluster.nodes.forEach(node -> node.runtime().setLaneDelay("apply", Duration.ofSeconds(8)));
        cluster.simulation.runFor(MINUTE);
        assertThat(cluster.term()).isEqualTo(term);
    }

    @Test
    void aHangingFlushDegradesTheClusterUntilItEnds() {
        ThreeMembers cluster = new ThreeMembers(1, DefaultParts.raft());
        cluster.nodes.get(1).runtime().setLaneDelay("storage", MINUTE);
        cluster.call(0, ThreeMembers.put(1));
        cluster.simulation.runFor(MINUTE.dividedBy(2));
        assertThat(health(cluster).getFailuresTolerated()).isZero();
        assertThat(health(cluster).getSummary()).contains("the storage completes no flush");

        cluster.nodes.get(1).runtime().setLaneDelay("storage", Duration.ZERO);
        cluster.simulation.runFor(MINUTE);
        assertThat(health(cluster).getState()).isEqualTo(ClusterHealthResponse.State.HEALTHY);
    }

    private static ClusterHealthResponse health(ThreeMembers cluster) {
        return cluster.call(0, ClusterHealthRequest.getDefaultInstance());
    }

    @Test
    void aFollowerThatAppliesNothingStopsAcceptingEntries() {
        ThreeMembers cluster =
                new ThreeMembers(1, DefaultParts.raft().withConsensusSettings(Map.of("pending-bytes-max", "1m")));
        cluster.nodes.get(1).runtime().setLaneDelay("apply", MINUTE);
        for (int i = 0; i < 200; i++) {
            cluster.call(0, ThreeMembers.put(60_000));
        }
        assertThat(cluster.nodes.get(1).consensus().status().lastIndex()).isLessThan(150);
    }

    @Test
    void aRestartLeavesUnappliedEntriesOnDisk() {
        ThreeMembers cluster = new ThreeMembers(1, DefaultParts.raft().withConsensusSettings(Map.of()));
        SimulatedNode follower = cluster.nodes.get(1);
        follower.runtime().setLaneDelay("apply", MINUTE);
        for (int i = 0; i < 200; i++) {
            cluster.call(0, ThreeMembers.put(60_000));
        }
        follower.crash(CrashLoss.NOTHING);
        follower.start();
        follower.runtime().setLaneDelay("apply", Duration.ofSeconds(2));
        cluster.simulation.runFor(Duration.ofSeconds(1));

        RecordedMetrics metrics = follower.runtime().metrics();
        assertThat(metrics.gauge("kvorum_raft_pending_bytes") + 60_000 * metrics.gauge("kvorum_raft_entries_waiting"))
                .isLessThan(6e6);
        follower.runtime().setLaneDelay("apply", Duration.ZERO);
        assertThat(cluster.simulation.runUntil(follower::isServing, MINUTE)).isTrue();
    }

    @Test
    void aSlowFollowerOfLargeWritesNeedsOneSnapshot() {
        AtomicInteger snapshots = new AtomicInteger();
        ThreeMembers cluster = new ThreeMembers(
                1,
                DefaultParts.raft()
                        .withConsensusSettings(Map.of("catchup-bytes-max", "64k", "pending-bytes-max", "1m"))
                        .withPeers(peers -> new PeerDecorator(peers) {
                            @Override
                            public CompletionStage<Void> sendSnapshot(
                                    MemberId to, String channel, Bytes head, SnapshotSource source) {
                                snapshots.incrementAndGet();
                                return super.sendSnapshot(to, channel, head, source);
                            }
                        }));
        SimulatedNode follower = cluster.nodes.get(1);
        follower.crash(CrashLoss.NOTHING);
        write(cluster, 4, Duration.ofSeconds(5));
        follower.start();
        assertThat(cluster.simulation.runUntil(follower::isServing, MINUTE)).isTrue();
        int first = snapshots.get();

        // The backlog of a long transfer: far fewer entries than --snapshot-catchup-entries, and minutes of
        // replication.
        follower.setSyncTime(Duration.ofSeconds(12));
        write(cluster, 250, Duration.ZERO);
        write(cluster, 40, Duration.ofSeconds(5));

        assertThat(first).isPositive();
        assertThat(snapshots).hasValue(first);
    }

    private static void write(ThreeMembers cluster, int puts, Duration pause) {
        for (int i = 0; i < puts; i++) {
            cluster.call(0, ThreeMembers.put(40_000));
            cluster.simulation.runFor(pause);
        }
    }

    @Test
    void anOperatorCanLogInAndDeleteWhileTheLogLacksSpace() {
        ThreeMembers cluster = new ThreeMembers(1, DefaultParts.raft());
        cluster.call(
                0,
                AuthUserAddRequest.newBuilder()
                        .setName("root")
                        .setPassword("secret")
                        .build());
        cluster.call(
                0,
                AuthUserGrantRoleRequest.newBuilder()
                        .setUser("root")
                        .setRole("root")
                        .build());
        cluster.call(0, LeaseGrantRequest.newBuilder().setID(1).setTTL(60).build());
        leaveFree(cluster, 50_000);
        assertThatThrownBy(() -> cluster.call(0, ThreeMembers.put(1))).hasMessageContaining("space exceeded");
        cluster.call(1, LeaseRevokeRequest.newBuilder().setID(1).build());
        cluster.call(
                1,
                TxnRequest.newBuilder()
                        .addSuccess(RequestOp.newBuilder()
                                .setRequestDeleteRange(
                                        DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8("key"))))
                        .build());
        leaveFree(cluster, Integer.MAX_VALUE);
        cluster.call(0, AuthEnableRequest.getDefaultInstance());
        leaveFree(cluster, 50_000);

        AuthenticateResponse login = cluster.call(
                1,
                AuthenticateRequest.newBuilder()
                        .setName("root")
                        .setPassword("secret")
                        .build());

        assertThat(login.getToken()).isNotEmpty();
    }

    private static void leaveFree(ThreeMembers cluster, int bytes) {
        cluster.nodes.forEach(node -> node.disk().setCapacity(node.disk().used() + bytes));
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void aWriteThatAFullLeaderRejectsIsRepeatedAfterTheHandover(int node) {
        ThreeMembers cluster = new ThreeMembers(1, DefaultParts.raft());
        SimulatedNode leader = cluster.nodes.get(0);
        leader.disk().setCapacity(leader.disk().used() + 50_000);

        cluster.call(node, ThreeMembers.put(1));

        assertThat(cluster.leader()).isPositive();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void aLeaderWithAStalledLogPassesOverAStalledFollower(int stalled) {
        ThreeMembers cluster = new ThreeMembers(1, DefaultParts.raft());
        cluster.nodes.get(stalled).runtime().setLaneDelay("apply", MINUTE);
        cluster.simulation.runFor(Duration.ofSeconds(5));

        cluster.nodes.get(0).setSyncTime(MINUTE);
        cluster.send(0, ThreeMembers.put(1));
        cluster.simulation.runFor(Duration.ofSeconds(2));

        assertThat(cluster.leader()).isEqualTo(3 - stalled);
    }

    @Test
    void theFirstSyncMayTakeLonger() {
        ThreeMembers cluster = new ThreeMembers(1, DefaultParts.raft());
        SimulatedNode node = cluster.nodes.get(1);
        node.crash(CrashLoss.NOTHING);
        node.setSyncTime(MINUTE);
        node.start();
        cluster.simulation.runFor(Duration.ofSeconds(10));
        assertThat(node.runtime().metrics().gauge("kvorum_member_stalled")).isZero();
        cluster.simulation.runFor(Duration.ofSeconds(10));
        assertThat(node.runtime().metrics().gauge("kvorum_member_stalled")).isOne();
    }

    /** A full log is truncated before the record that says so is written. */
    @Test
    void aMemberRestartsAtAnyMomentOfMakingRoom() {
        ThreeMembers cluster =
                new ThreeMembers(1, DefaultParts.raft().withWal(disk -> new SimulatedWalFactory(disk, 256)));
        SimulatedNode follower = cluster.nodes.get(1);
        for (int milliseconds = 0; milliseconds < 300; milliseconds += 10) {
            follower.setLogFreeBytes(2_000);
            while (!follower.logIsFull()) {
                cluster.call(0, ThreeMembers.put(100));
            }
            follower.setLogFreeBytes(0);
            cluster.simulation.runFor(Duration.ofMillis(milliseconds));
            follower.crash(CrashLoss.RANDOM);
            follower.start();
            assertThat(cluster.simulation.runUntil(follower::isServing, MINUTE)).isTrue();
        }
    }
}
