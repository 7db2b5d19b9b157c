package io.kvorum.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.tck.Await;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The rules for several members, which the contract kit shows in virtual time only, on real threads and files. */
@Tag("slow")
final class RatisClusterTest extends ClusterFixture {
    @Test
    void con1_con5_con8_con11_followersPassProposalsAndReadsOnAndAllApplyTheSame() {
        found(3);
        ClusterMember leader = awaitLeader();
        ClusterMember follower = otherThan(leader);
        follower.propose(RecordingStateMachine.OF_NO_MEMBER);
        proposeAll(follower, "by the way of a follower", 100);
        proposeAll(leader, "of the leader", 100);
        long written = leader.machine().applied().index();
        CompletableFuture<Long> read = follower.consensus().readIndex().toCompletableFuture();
        assertThat(Await.result(read)).isGreaterThanOrEqualTo(written);
        awaitCommands(200, members.toArray(ClusterMember[]::new));
        assertThat(follower.failures(RecordingStateMachine.OF_NO_MEMBER)).hasSize(1);
        assertThat(leader.consensus().status().lastQuorumNanoseconds()).isNotZero();
        await(
                () -> leader.consensus().status().peers().stream().allMatch(peer -> peer.matchIndex() >= written),
                "the leader to know how far the others are");
    }

    @Test
    void con3_con4_nothingIsLostWhenLeadersAreKilled() {
        found(3);
        int expected = 0;
        for (int round = 1; round <= 3; round++) {
            ClusterMember leader = awaitLeader();
            proposeAll(leader, "round " + round, 30);
            expected += 30;
            leader.kill();
            ClusterMember successor = awaitLeaderOtherThan(leader);
            awaitCommands(expected, successor);
            proposeAll(successor, "after round " + round, 10);
            expected += 10;
            leader.restart();
            awaitCommands(expected, leader);
        }
        members.forEach(ClusterMember::kill);
        members.forEach(ClusterMember::restart);
        proposeAll(awaitLeader(), "after the loss of all", 1);
        awaitCommands(expected + 1, members.toArray(ClusterMember[]::new));
    }

    @Test
    void con4_con5_aLeaderThatIsCutOffAnswersNoReadAndKnowsNoFate() {
        found(3);
        ClusterMember old = awaitLeader();
        Await.result(old.consensus().readIndex());
        old.cut();
        old.propose("nobody hears this");
        CompletableFuture<Long> stale = old.consensus().readIndex().toCompletableFuture();
        ClusterMember successor = awaitLeaderOtherThan(old);
        proposeAll(successor, "written after the read began", 1);
        await(stale::isDone, "the read to fail");
        assertThat(stale).isCompletedExceptionally();
        await(() -> !old.failures("nobody hears this").isEmpty(), "the proposal to fail");
        assertThat(old.failures("nobody hears this")).singleElement().isInstanceOf(ProposalFailure.Unknown.class);
        old.heal();
        awaitCommands(1, members.toArray(ClusterMember[]::new));
    }

    @Test
    void snapshot_aMemberThatIsFarBehindTakesOneOverWhileWritesGoOn() {
        found(3);
        ClusterMember away = otherThan(awaitLeader());
        away.kill();
        proposeAll(awaitLeader(), "missed", 1_500);
        away.restart();
        proposeAll(awaitLeader(), "meanwhile", 100);
        awaitCommands(1_600, members.toArray(ClusterMember[]::new));
        assertThat(away.machine().installs()).isPositive();
        away.kill();
        away.restart();
        proposeAll(awaitLeader(), "afterwards", 20);
        awaitCommands(1_620, members.toArray(ClusterMember[]::new));
    }

    @Test
    void transfer_leadershipIsHandedOverAndAtTheEndOfAMemberToo() {
        found(3);
        ClusterMember old = awaitLeader();
        ClusterMember successor = otherThan(old);
        Await.result(old.consensus().transferLeadership(successor.id()));
        await(successor::leads, "the heir to lead");
        assertThat(old.consensus().transferLeadership(old.id())).isCompletedExceptionally();
        long term = successor.consensus().status().term();
        successor.stop();
        assertThat(awaitLeaderOtherThan(successor).consensus().status().term()).isEqualTo(term + 1);
    }

    /** The clock is the follower's election timer, which a busy machine slows down as much as the leader's. */
    @Test
    void aLeaderThatLostItsMajorityCampaignsAfterAFewElectionTimeouts() {
        settings = new RatisSettings(Duration.ofMillis(20), Duration.ofMillis(200), true, 50, 10);
        found(2);
        ClusterMember old = awaitLeader();
        ClusterMember follower = otherThan(old);
        old.cut();
        int ownBefore = old.voteRequests();
        int followersBefore = follower.voteRequests();
        await(() -> old.voteRequests() > ownBefore, "the former leader to campaign");
        assertThat(follower.voteRequests() - followersBefore)
                .as("election timeouts of the follower meanwhile")
                .isLessThan(20);
    }

    /** Ratis does not restart an appender that failed. A learner shows that, because it never forces an election. */
    @Test
    void replicationContinuesAfterAnExceptionInTheAppender() {
        found(1);
        ClusterMember learner = addLearner();
        ClusterMember leader = awaitLeader();
        leader.throwOnNextAppend();
        proposeAll(leader, "command", 1);
        awaitCommands(1, learner);
    }

    @Test
    void snapshot_entriesBehindItStayOnlyIfTheLogAgreesWithIt() {
        found(1);
        ClusterMember member = awaitLeader();
        proposeAll(member, "in the snapshot", 5);
        AppliedState snapshot = member.machine().applied();
        proposeAll(member, "acknowledged later", 5);
        member.stop();
        LogDirectory log = member.log();
        LogDirectory.Range all = log.entries().orElseThrow();

        log.continueAfter(snapshot);
        assertThat(log.entries()).contains(all);

        log.continueAfter(new AppliedState(snapshot.index(), snapshot.term() + 1, snapshot.membership()));
        assertThat(log.entries()).isEmpty();
    }
}
