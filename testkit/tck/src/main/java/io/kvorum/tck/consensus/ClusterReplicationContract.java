package io.kvorum.tck.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.tck.BrokenRule;
import io.kvorum.tck.Slices;
import io.kvorum.tck.cluster.ClusterMember;
import io.kvorum.tck.cluster.ConsensusCluster;
import io.kvorum.tck.cluster.DurableMachine;
import io.kvorum.tck.sim.SimulatedCrash;
import io.kvorum.tck.sim.disk.CrashLoss;
import io.kvorum.tck.sim.disk.DiskObserver;
import io.kvorum.tck.sim.network.SimulatedNetwork;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The tests that {@link FixedMembershipContract} and {@link ClusterConsensusContract} share. */
@ExtendWith(BrokenRule.class)
abstract class ClusterReplicationContract {
    ConsensusCluster cluster;

    @RegisterExtension
    final TimeLimit limit = TimeLimit.simulated();

    /** Seed of the simulated world. */
    protected long seed() {
        return 1;
    }

    /**
     * Whether a member can do nothing that counts without a majority of the others. An algorithm whose entries are kept outside of the
     * members says no; its rules about promises and quorums have nothing to hold then.
     */
    protected boolean needsMajority() {
        return true;
    }

    /**
     * A new world begins, after {@code factory()} was called for it. Whatever the algorithm uses outside of its members can stand in
     * that network: {@link SimulatedNetwork#isIsolated} says who cannot reach it.
     */
    protected void worldBegins(SimulatedNetwork network) {}

    @BeforeEach
    void makeCluster() {
        begin(seed());
    }

    /** Replaces {@link #cluster} with a new one that has no members yet. */
    abstract void begin(long worldSeed);

    void createCluster(long worldSeed, ConsensusFactory factory, Config config) {
        cluster = new ConsensusCluster(worldSeed, factory, config);
        worldBegins(cluster.network());
    }

    @Test
    void required_con1_everyMemberAppliesTheSameSequence() {
        cluster.found(3);
        ClusterMember leader = cluster.awaitLeader();
        proposeAll(leader, "command", 100);
        cluster.awaitAgreement();
        cluster.members()
                .forEach(member -> assertThat(member.machine().commands())
                        .hasSize(100)
                        .isEqualTo(leader.machine().commands()));
    }

    @Test
    void required_con1_con9_lossRepetitionAndCrashesChangeNothing() {
        for (int world = 1; world <= 8; world++) {
            liveThroughFaults(world);
            noRuleWasBroken();
        }
    }

    private void liveThroughFaults(int world) {
        begin(seed() * 100 + world);
        cluster.found(3);
        cluster.network().setLoss(0.05);
        cluster.network().setDuplication(0.1);
        for (int round = 0; round < 24; round++) {
            ClusterMember some = cluster.members().get((world + round) % 3);
            for (int i = 0; i < 10; i++) {
                some.propose(round + "." + i);
            }
            cluster.runFor(Duration.ofMillis(300));
            if (round % 4 == 3) {
                some.crash(CrashLoss.RANDOM);
                cluster.runFor(Duration.ofMillis(700));
                some.restart();
            }
        }
        cluster.network().setLoss(0);
        cluster.network().setDuplication(0);
        ClusterMember leader = cluster.awaitLeader();
        leader.propose("last");
        cluster.await(() -> leader.machine().commands().contains(Slices.utf8("last")), "for the last command");
        cluster.awaitAgreement();
        assertThat(leader.machine().commands()).hasSizeGreaterThan(20);
    }

    @Test
    void required_con3_whatOneMemberAppliedSurvivesTheLossOfAllPower() {
        cluster.found(3);
        int rounds = 12;
        for (int round = 1; round <= rounds; round++) {
            Bytes command = Slices.utf8("round " + round);
            cluster.awaitLeader().propose(command.toUtf8());
            cluster.await(
                    () -> cluster.members().stream()
                            .anyMatch(member -> member.machine().commands().contains(command)),
                    "for the first member to apply " + command.toUtf8());
            cluster.members().forEach(member -> member.crash(CrashLoss.ALL_UNSYNCED));
            cluster.members().forEach(ClusterMember::restart);
        }
        cluster.awaitAgreement();
        cluster.awaitCommands(rounds, cluster.members().toArray(ClusterMember[]::new));
    }

    @Test
    void required_con4_aLeaderThatIsLostLeavesItsProposalsUnknown() {
        cluster.found(3);
        ClusterMember old = cluster.awaitLeader();
        cluster.network().isolate(old.id());
        old.propose("nobody hears this");
        cluster.awaitLeaderOtherThan(old);
        cluster.await(() -> !old.failures("nobody hears this").isEmpty(), "for the proposal to fail");
        assertThat(old.failures("nobody hears this")).singleElement().isInstanceOf(ProposalFailure.Unknown.class);
    }

    @Test
    void required_con5_aLeaderThatWasCutOffAnswersNoRead() {
        cluster.found(3);
        ClusterMember old = cluster.awaitLeader();
        cluster.network().isolate(old.id());
        CompletableFuture<Long> stale = old.consensus().readIndex().toCompletableFuture();
        ClusterMember successor = cluster.awaitLeaderOtherThan(old);
        successor.propose("written after the read began");
        cluster.await(() -> successor.machine().commandCount() == 1, "for the write");
        cluster.await(stale, "for the read to fail");
        assertThat(stale).isCompletedExceptionally();
        assertThat(old.consensus().status().leader()).isEmpty();
    }

    @Test
    void required_con5_aLeaderThatSleptAnswersNoReadFromBefore() {
        cluster.found(3);
        ClusterMember old = cluster.awaitLeader();
        CompletableFuture<Long> before = old.consensus().readIndex().toCompletableFuture();
        old.runtime().pause();
        ClusterMember successor = cluster.awaitLeaderOtherThan(old);
        successor.propose("written during the sleep");
        cluster.await(() -> successor.machine().commandCount() == 1, "for the write");
        long written = successor.machine().applied().index();
        CompletableFuture<Long> during = old.consensus().readIndex().toCompletableFuture();
        old.runtime().resume();
        cluster.await(before, "for the read issued before the pause");
        cluster.await(during, "for the read issued during the pause");
        assertThat(during.isCompletedExceptionally() || during.join() >= written)
                .isTrue();
    }

    @Test
    void required_leaderStatus_aQuorumCountsFromWhenItWasAsked() {
        assumeTrue(needsMajority(), "not applicable: the algorithm does not use quorums");
        cluster.found(3);
        ClusterMember old = cluster.awaitLeader();
        cluster.runFor(Duration.ofSeconds(2));
        assertThat(old.consensus().status().lastQuorumNanoseconds()).isPositive();
        old.runtime().pause();
        long paused = cluster.simulation().nanoseconds();
        cluster.runFor(Duration.ofSeconds(1));
        cluster.members().stream()
                .filter(member -> member != old)
                .forEach(member -> cluster.network().cut(old.id(), member.id()));
        old.runtime().resume();
        for (int i = 0; i < 50; i++) {
            cluster.runFor(Duration.ofMillis(10));
            ConsensusStatus status = old.consensus().status();
            // Answers that waited through the sleep confirm nothing that was asked after it began
            assertThat(status.lastQuorumNanoseconds()).isLessThanOrEqualTo(paused);
        }
    }

    @Test
    void required_con8_aFollowerPassesProposalsAndReadsOn() {
        cluster.found(3);
        ClusterMember leader = cluster.awaitLeader();
        ClusterMember follower = cluster.otherThan(leader);
        follower.propose("by the way of a follower");
        cluster.awaitCommands(1, leader, follower);
        CompletableFuture<Long> read = follower.consensus().readIndex().toCompletableFuture();
        cluster.await(read, "for the read index");
        assertThat(read.join())
                .isGreaterThanOrEqualTo(leader.machine().applied().index());
    }

    @Test
    void required_con9_aForwardedProposalCommitsOnceAlthoughEveryMessageComesTwice() {
        cluster.found(3);
        ClusterMember leader = cluster.awaitLeader();
        cluster.network().setDuplication(1);
        ClusterMember follower = cluster.otherThan(leader);
        proposeAll(follower, "forwarded", 60);
        cluster.network().setDuplication(0);
        cluster.awaitAgreement();
        assertThat(leader.machine().commands()).hasSize(60).doesNotHaveDuplicates();
    }

    @Test
    void required_con11_whatNoOtherMemberCanHaveProposedIsNotTakenOver() {
        cluster.found(3);
        ClusterMember leader = cluster.awaitLeader();
        ClusterMember follower = cluster.otherThan(leader);
        follower.propose(DurableMachine.OF_NO_MEMBER);
        cluster.await(follower.consensus().readIndex().toCompletableFuture(), "for a message that was sent later");
        follower.propose("of a member");
        cluster.awaitCommands(1, leader, follower);
        assertThat(leader.machine().commands()).containsExactly(Slices.utf8("of a member"));
    }

    @Test
    void required_con12_nobodyReliesOnAMemberThatHasNotSaidSo() {
        assumeTrue(needsMajority(), "not applicable: the algorithm does not rely on a majority");
        Bootstrap founding = cluster.prepare(3);
        List<ClusterMember> others = cluster.members().subList(1, 3);
        for (ClusterMember other : others) {
            other.onPromise(() -> {
                other.crash(CrashLoss.NOTHING);
                throw new SimulatedCrash("before the first promise");
            });
        }
        cluster.members().forEach(member -> startOrCrash(member, founding));
        cluster.runFor(Duration.ofMinutes(1));
        // The votes of two that have promised nothing would make it the leader.
        assertThat(cluster.leader()).isEmpty();
        assertThat(others).noneMatch(ClusterMember::alive);
        for (ClusterMember other : others) {
            other.onPromise(() -> {});
            other.start(founding);
        }
        cluster.awaitAgreement();
    }

    private static void startOrCrash(ClusterMember member, Bootstrap bootstrap) {
        try {
            member.start(bootstrap);
        } catch (SimulatedCrash atStart) {
            assertThat(member.alive()).isFalse();
        }
    }

    @Test
    void required_transfer_leadershipIsHandedOver() {
        cluster.found(3);
        ClusterMember old = cluster.awaitLeader();
        ClusterMember heir = cluster.otherThan(old);
        CompletableFuture<Void> transfer =
                old.consensus().transferLeadership(heir.id()).toCompletableFuture();
        cluster.await(transfer, "for the leadership transfer");
        assertThat(transfer).isCompleted();
        cluster.await(heir::leads, "for the transfer target to become the leader");
        assertThat(old.consensus().transferLeadership(old.id()).toCompletableFuture())
                .satisfies(refused -> cluster.await(refused, "for a rejection"))
                .isCompletedExceptionally();
    }

    @Test
    void required_snapshot_aMemberThatIsFarBehindTakesOneOver() {
        cluster.found(3);
        ClusterMember away = leaveOneFarBehind(400);
        away.restart();
        cluster.awaitAgreement();
        assertThat(away.machine().installs()).isPositive();
        assertThat(away.machine().commandCount()).isEqualTo(400);
        proposeAll(away, "afterwards", 20);
        cluster.awaitAgreement();
        cluster.runFor(Duration.ofMinutes(2));
        cluster.members()
                .forEach(member -> assertThat(member.machine().openSources())
                        .as("snapshots that %s keeps open", member)
                        .isZero());
        away.crash(CrashLoss.ALL_UNSYNCED);
        away.restart();
        cluster.awaitAgreement();
    }

    @Test
    void required_snapshot_oneThatBreaksOffIsSentAgain() {
        cluster.found(3);
        ClusterMember away = leaveOneFarBehind(400);
        cluster.network().setLoss(0.3);
        away.restart();
        cluster.runFor(Duration.ofSeconds(20));
        cluster.network().setLoss(0);
        cluster.awaitAgreement();
        assertThat(away.machine().commandCount()).isEqualTo(400);
    }

    @Test
    void required_snapshot_writesGoOnMeanwhile() {
        cluster.found(3);
        ClusterMember away = leaveOneFarBehind(400);
        away.restart();
        ClusterMember leader = cluster.leader().orElseThrow();
        proposeAll(leader, "meanwhile", 300);
        cluster.awaitAgreement();
        assertThat(away.machine().commandCount()).isEqualTo(700);
    }

    @Test
    void required_snapshot_aCrashAtAnyStepOfTakingItOverFindsAWayOn() {
        cluster.found(3);
        ClusterMember away = leaveOneFarBehind(150);
        away.restart();
        long before = away.disk().steps();
        cluster.awaitAgreement();
        // The new state has yet to become durable, and the log to hear of it
        cluster.runFor(Duration.ofSeconds(1));
        long steps = away.disk().steps() - before;
        assertThat(away.machine().installs()).isPositive();
        long stride = Math.max(1, steps / 40);
        for (long step = 1; step <= steps; step += stride) {
            for (boolean beforeStep : new boolean[] {true, false}) {
                for (CrashLoss loss : CrashLoss.values()) {
                    crashWhileCatchingUp(step, beforeStep, loss);
                }
            }
        }
    }

    private void crashWhileCatchingUp(long step, boolean beforeStep, CrashLoss loss) {
        begin(seed());
        cluster.found(3);
        ClusterMember away = leaveOneFarBehind(150);
        long last = away.disk().steps() + step;
        away.disk().observe(new CrashAt(last, beforeStep, () -> away.crash(loss)));
        try {
            away.restart();
        } catch (SimulatedCrash atStart) {
            assertThat(away.alive()).isFalse();
        }
        cluster.await(() -> !away.alive(), "for the crash at step " + step);
        away.disk().observe(new DiskObserver() {});
        cluster.runFor(Duration.ofMillis(200));
        away.restart();
        cluster.awaitAgreement();
        assertThat(away.machine().commandCount()).isEqualTo(150);
        away.crash(CrashLoss.ALL_UNSYNCED);
        away.restart();
        away.propose("afterwards");
        cluster.await(
                () -> away.machine().commandCount() == 151
                        || !away.failures("afterwards").isEmpty(),
                "for the next command to be applied or to fail");
        cluster.awaitAgreement();
        noRuleWasBroken();
    }

    /** Lets a follower miss so many commands, and the others release the log behind them. */
    private ClusterMember leaveOneFarBehind(int commands) {
        ClusterMember away = cluster.otherThan(cluster.awaitLeader());
        away.crash(CrashLoss.NOTHING);
        proposeAll(cluster.awaitLeader(), "missed", commands);
        cluster.runFor(Duration.ofSeconds(30));
        return away;
    }

    @AfterEach
    void noRuleWasBroken() {
        assertThat(cluster.history().violations()).isEmpty();
    }

    /** Proposes commands, some at a time, and waits until this member has applied all. */
    void proposeAll(ClusterMember at, String name, int count) {
        int before = at.machine().commandCount();
        for (int i = 1; i <= count; i++) {
            at.propose(name + " " + i + " ".repeat(40));
            if (i % 20 == 0 || i == count) {
                int expected = before + i;
                cluster.await(() -> at.machine().commandCount() == expected, "for " + expected + " commands");
            }
        }
    }
}
