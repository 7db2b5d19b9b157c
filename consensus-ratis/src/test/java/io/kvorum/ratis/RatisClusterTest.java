package io.kvorum.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.tck.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The rules for several members, which the contract kit shows in virtual time only, on real threads and files. */
@Tag("slow")
final class RatisClusterTest {
    private static final int TIMEOUT_SECONDS = 90;

    @TempDir
    Path directory;

    private final String network = UUID.randomUUID().toString();
    private final CommonHistory history = new CommonHistory();
    private final List<ClusterMember> members = new ArrayList<>();
    private RatisSettings settings = new RatisSettings(Duration.ofMillis(50), Duration.ofMillis(1_000), true, 50, 10);

    @AfterEach
    void noRuleWasBroken() {
        members.forEach(ClusterMember::close);
        assertThat(history.violations()).isEmpty();
    }

    private ClusterMember newMember(long id) {
        ClusterMember member = new ClusterMember(id, directory.resolve("member-" + id), network, settings, history);
        members.add(member);
        return member;
    }

    private void found(int size) {
        List<Member> founders = new ArrayList<>();
        for (long id = 1; id <= size; id++) {
            founders.add(newMember(id).member(false));
        }
        members.forEach(member -> member.start(new Bootstrap.New(new Membership(founders, List.of()))));
    }

    private void await(BooleanSupplier condition, String what) {
        Await.until(
                () -> {
                    members.stream()
                            .filter(ClusterMember::alive)
                            .forEach(member -> assertThat(member.halted())
                                    .as("%s, while waiting for %s", member, what)
                                    .isNull());
                    return condition.getAsBoolean();
                },
                TIMEOUT_SECONDS,
                what);
    }

    private Optional<ClusterMember> leader() {
        return members.stream()
                .filter(ClusterMember::alive)
                .filter(ClusterMember::leads)
                .findFirst();
    }

    private ClusterMember awaitLeader() {
        await(
                () -> leader().filter(leader -> members.stream()
                                .filter(member -> member.alive()
                                        && leader.machine()
                                                .applied()
                                                .membership()
                                                .find(member.id())
                                                .isPresent())
                                .allMatch(member -> member.machine().leader().equals(Optional.of(leader.id()))))
                        .isPresent(),
                "a leader that all know");
        return leader().orElseGet(this::awaitLeader);
    }

    private ClusterMember awaitLeaderOtherThan(ClusterMember old) {
        await(
                () -> members.stream().anyMatch(member -> member != old && member.alive() && member.leads()),
                "another leader than " + old);
        return members.stream()
                .filter(member -> member != old && member.alive() && member.leads())
                .findFirst()
                .orElseGet(() -> awaitLeaderOtherThan(old));
    }

    private ClusterMember otherThan(ClusterMember... excluded) {
        return members.stream()
                .filter(member -> member.alive() && !List.of(excluded).contains(member))
                .findFirst()
                .orElseThrow();
    }

    private void awaitCommands(int count, ClusterMember... who) {
        for (ClusterMember member : who) {
            await(() -> member.machine().commandCount() >= count, count + " commands at " + member);
            assertThat(member.machine().commandCount()).isEqualTo(count);
        }
    }

    private void proposeAll(ClusterMember at, String name, int count) {
        int before = at.machine().commandCount();
        for (int i = 1; i <= count; i++) {
            String command = name + " " + i + " ".repeat(40);
            at.propose(command);
            if (i % 20 == 0 || i == count) {
                int expected = before + i;
                await(
                        () -> at.machine().commandCount() >= expected
                                || !at.failures(command).isEmpty(),
                        expected + " commands");
                assertThat(at.failures(command)).isEmpty();
            }
        }
    }

    private void change(ClusterMember at, MembershipChange change, String context) {
        boolean[] asked = new boolean[1];
        await(
                () -> {
                    if (!asked[0]) {
                        asked[0] = true;
                        at.consensus().changeMembership(change, Bytes.utf8(context), failure -> asked[0] = false);
                    }
                    return at.machine().changes().stream()
                            .map(CommittedEntry.MembershipChanged::context)
                            .anyMatch(Bytes.utf8(context)::equals);
                },
                context);
    }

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

    @Test
    void membership_oneBecomesThreeAndGoesOnWithoutTheFirst() {
        found(1);
        ClusterMember first = awaitLeader();
        proposeAll(first, "alone", 1_000);
        ClusterMember second = newMember(2);
        change(first, new MembershipChange.Add(second.member(true)), "learner");
        second.start(new Bootstrap.Join(first.machine().applied().membership()));
        awaitCommands(1_000, second);
        await(() -> second.consensus().status().role() == ConsensusStatus.Role.LEARNER, "the learner to say so");
        change(first, new MembershipChange.Promote(second.id()), "promote");
        ClusterMember third = newMember(3);
        change(first, new MembershipChange.Add(third.member(false)), "voter");
        third.start(new Bootstrap.Join(first.machine().applied().membership()));
        awaitCommands(1_000, third);
        await(() -> members.stream().allMatch(member -> voters(member) == 3), "Ratis to know all three");
        first.kill();
        proposeAll(awaitLeaderOtherThan(first), "without the first", 1);
        awaitCommands(1_001, second, third);
    }

    /** The other survivor lacks a committed entry, so only the promoted member can win the election. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void membership_aPromotedLearnerCanLeadWithoutARestart(boolean restartedAsLearner) {
        found(2);
        ClusterMember learner = addLearner();
        if (restartedAsLearner) {
            learner.stop();
            learner.restart();
        }
        change(awaitLeader(), new MembershipChange.Promote(learner.id()), "promote");
        await(() -> members.stream().allMatch(member -> voters(member) == 3), "Ratis to know all three");
        ClusterMember old = awaitLeader();
        ClusterMember lagging = otherThan(old, learner);
        lagging.cut();
        proposeAll(old, "before the failover", 1);
        awaitCommands(1, learner);
        old.kill();
        lagging.heal();
        await(learner::leads, "the promoted member to lead");
        proposeAll(learner, "after the failover", 1);
        awaitCommands(2, lagging);
    }

    /** Ratis shuts down a member that starts an election without being a voter. */
    @Test
    void membership_aLearnerOutlivesTheLossOfALeaderThatDidNotAddIt() {
        found(2);
        ClusterMember learner = addLearner();
        ClusterMember first = awaitLeader();
        ClusterMember second = otherThan(first, learner);
        Await.result(first.consensus().transferLeadership(second.id()));
        await(second::leads, "the second voter to lead");
        proposeAll(second, "of the second leader", 1);
        awaitCommands(1, learner);
        int before = first.voteRequests();
        second.cut();
        await(() -> first.voteRequests() >= before + 3, "several election timeouts");
        second.heal();
        proposeAll(awaitLeader(), "afterwards", 1);
        awaitCommands(2, learner);
    }

    private ClusterMember addLearner() {
        ClusterMember leader = awaitLeader();
        ClusterMember learner = newMember(members.size() + 1);
        change(leader, new MembershipChange.Add(learner.member(true)), "add a learner");
        learner.start(new Bootstrap.Join(leader.machine().applied().membership()));
        await(
                () -> members.stream()
                        .allMatch(member -> configuration(member)
                                .filter(now -> now.knows(learner.id()))
                                .isPresent()),
                "Ratis to know the learner");
        long index = leader.consensus().status().lastIndex();
        await(() -> leader.consensus().status().commitIndex() >= index, "that configuration to commit");
        return learner;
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

    private static Optional<Configuration> configuration(ClusterMember member) {
        return ((RatisConsensus) member.consensus()).configuration();
    }

    private static int voters(ClusterMember member) {
        return configuration(member).map(now -> now.voters().size()).orElse(0);
    }

    @Test
    void membership_leadersAndFollowersCanBeRemovedUntilOneIsLeft() {
        found(3);
        ClusterMember follower = otherThan(awaitLeader());
        change(awaitLeader(), new MembershipChange.Remove(follower.id()), "remove a follower");
        follower.kill();
        ClusterMember leader = awaitLeader();
        change(leader, new MembershipChange.Remove(leader.id()), "remove the leader");
        leader.kill();
        ClusterMember last = awaitLeaderOtherThan(leader);
        proposeAll(last, "alone", 1);
        assertThat(last.machine().applied().membership().voters()).containsExactly(last.id());
        assertThat(last.machine().applied().membership().removed())
                .containsExactlyInAnyOrder(follower.id(), leader.id());
    }

    /** Its peers tell a removed member to stop, which can take longer than an election timeout. */
    @Test
    void membership_aRemovedFollowerDoesNotHaltWhenItsElectionTimeoutExpires() {
        found(3);
        ClusterMember leader = awaitLeader();
        ClusterMember removed = otherThan(leader);
        ClusterMember remaining = otherThan(leader, removed);
        change(leader, new MembershipChange.Remove(removed.id()), "remove a follower");
        leader.kill();
        awaitElectionTimeouts(remaining);
        assertThat(removed.halted()).isNull();
    }

    @Test
    void membership_aFollowerWhoseRemovalIsNeverCommittedStaysAMember() {
        found(5);
        ClusterMember old = awaitLeader();
        ClusterMember follower = otherThan(old);
        List<ClusterMember> majority = members.stream()
                .filter(member -> member != old && member != follower)
                .toList();
        majority.forEach(ClusterMember::cut);
        old.consensus().changeMembership(new MembershipChange.Remove(follower.id()), Bytes.EMPTY, failure -> {});
        await(() -> configuration(follower).isEmpty(), "the follower to append the joint configuration");
        old.cut();
        follower.cut();
        majority.forEach(ClusterMember::heal);
        awaitElectionTimeouts(old);
        ClusterMember successor = awaitLeaderOtherThan(old);
        proposeAll(successor, "after the removal was lost", 1);
        follower.heal();
        awaitCommands(1, follower);
        Await.result(successor.consensus().transferLeadership(follower.id()));
        await(follower::leads, "the follower to lead");
    }

    /** Uses the vote requests of a member that cannot win as the clock. */
    private void awaitElectionTimeouts(ClusterMember candidate) {
        int requests = candidate.voteRequests() + 3 * (members.size() - 1);
        await(() -> candidate.voteRequests() >= requests, "several election timeouts");
    }

    @Test
    void membership_newAddressesReachEverybodyAndASecondChangeWaits() {
        found(3);
        ClusterMember leader = awaitLeader();
        ClusterMember moved = otherThan(leader);
        List<String> urls = new ArrayList<>(moved.member(false).peerUrls());
        urls.add("memory://elsewhere");
        List<ProposalFailure> failures = new CopyOnWriteArrayList<>();
        leader.consensus()
                .changeMembership(
                        new MembershipChange.UpdateAddresses(moved.id(), urls), Bytes.utf8("first"), failures::add);
        leader.consensus()
                .changeMembership(new MembershipChange.Remove(moved.id()), Bytes.utf8("second"), failures::add);
        await(() -> !failures.isEmpty(), "the second change to be refused");
        assertThat(failures).singleElement().isInstanceOf(ProposalFailure.Dropped.class);
        for (ClusterMember member : members) {
            await(
                    () -> member.machine()
                            .applied()
                            .membership()
                            .find(moved.id())
                            .map(Member::peerUrls)
                            .filter(urls.stream().sorted().toList()::equals)
                            .isPresent(),
                    "the addresses at " + member);
        }
    }

    @Test
    void membership_forceNewGoesOnAloneWithWhatWasCommitted() {
        found(3);
        proposeAll(awaitLeader(), "command", 100);
        awaitCommands(100, members.toArray(ClusterMember[]::new));
        members.forEach(ClusterMember::kill);
        ClusterMember survivor = members.get(2);
        survivor.start(new Bootstrap.ForceNew());
        await(survivor::leads, "the survivor to lead");
        proposeAll(survivor, "alone", 1);
        awaitCommands(101, survivor);
        assertThat(survivor.machine().applied().membership().voters()).containsExactly(survivor.id());
        survivor.kill();
        survivor.restart();
        await(survivor::leads, "the survivor to lead again");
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
