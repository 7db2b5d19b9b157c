package io.kvorum.ratis;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.tck.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Adding, promoting and removing members. */
@Tag("deep")
final class RatisMembershipTest extends ClusterFixture {
    @Test
    void oneBecomesThreeAndGoesOnWithoutTheFirst() {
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
    void aPromotedLearnerCanLeadWithoutARestart(boolean restartedAsLearner) {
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
    void aLearnerOutlivesTheLossOfALeaderThatDidNotAddIt() {
        found(2);
        ClusterMember learner = addLearner();
        ClusterMember first = awaitLeader();
        ClusterMember second = otherThan(first, learner);
        Await.result(first.consensus().transferLeadership(second.id()));
        await(second::leads, "the second voter to lead");
        proposeAll(second, "of the second leader", 1);
        awaitCommands(1, learner);
        second.cut();
        awaitElectionTimeouts(first);
        second.heal();
        proposeAll(awaitLeader(), "afterwards", 1);
        awaitCommands(2, learner);
    }

    private static int voters(ClusterMember member) {
        return configuration(member).map(now -> now.voters().size()).orElse(0);
    }

    @Test
    void leadersAndFollowersCanBeRemovedUntilOneIsLeft() {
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
    void aRemovedFollowerDoesNotHaltWhenItsElectionTimeoutExpires() {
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
    void aFollowerWhoseRemovalIsNeverCommittedStaysAMember() {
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
        // A request that is still in flight would otherwise carry the removal to the majority, which would commit it
        awaitElectionTimeouts(old);
        majority.forEach(ClusterMember::heal);
        ClusterMember successor = awaitLeaderOtherThan(old);
        proposeAll(successor, "after the removal was lost", 1);
        assertThat(successor.machine().applied().membership().voters()).contains(follower.id());
        follower.heal();
        awaitCommands(1, follower);
        Await.result(successor.consensus().transferLeadership(follower.id()));
        await(follower::leads, "the follower to lead");
    }

    /** A leader that has not yet told its transport of the removal answers a vote request with an order to shut down. */
    @Test
    void aFollowerThatMissedItsRemovalDoesNotHaltWhenItCampaigns() {
        found(3);
        ClusterMember leader = awaitLeader();
        ClusterMember removed = otherThan(leader);
        leader.ignorePeerUpdates();
        removed.cut();
        change(leader, new MembershipChange.Remove(removed.id()), "remove a follower");
        removed.heal();
        awaitElectionTimeouts(removed);
        assertThat(removed.halted()).isNull();
    }

    /** A documented limit: only the leader has the joint configuration, and Ratis does not let a member campaign that it removes. */
    @Test
    void twoVotersNeedForceNewAfterAnInterruptedRemoval() {
        found(2);
        ClusterMember old = awaitLeader();
        ClusterMember survivor = otherThan(old);
        proposeAll(old, "before the removal", 1);
        survivor.cut();
        old.consensus().changeMembership(new MembershipChange.Remove(old.id()), Bytes.EMPTY, failure -> {});
        await(() -> configuration(old).isEmpty(), "the leader to append the joint configuration");
        await(() -> !old.leads(), "the leader to step down");
        awaitElectionTimeouts(survivor);
        survivor.heal();
        awaitElectionTimeouts(survivor);
        assertThat(members).noneMatch(ClusterMember::leads);

        members.forEach(ClusterMember::kill);
        survivor.start(new Bootstrap.ForceNew());
        await(survivor::leads, "the survivor to lead");
        awaitCommands(1, survivor);
    }

    /** Uses the vote requests of a member that cannot win as the clock. */
    private void awaitElectionTimeouts(ClusterMember candidate) {
        int requests = candidate.voteRequests() + 3 * (members.size() - 1);
        await(() -> candidate.voteRequests() >= requests, "several election timeouts");
    }

    @Test
    void newAddressesReachEverybodyAndASecondChangeWaits() {
        found(3);
        ClusterMember leader = awaitLeader();
        ClusterMember moved = otherThan(leader);
        List<String> urls = new ArrayList<>(moved.member(false).peerUrls());
        urls.add("memory://elsewhere");
        List<ProposalFailure> failures = new CopyOnWriteArrayList<>();
        MembershipChange first = new MembershipChange.UpdateAddresses(moved.id(), urls);
        MembershipChange second = new MembershipChange.Remove(moved.id());
        // A refusal is reported on the lane that runs the changes, so both are queued before the first can commit
        leader.consensus().changeMembership(new MembershipChange.Add(moved.member(false)), Bytes.EMPTY, refusal -> {
            leader.consensus().changeMembership(first, Bytes.utf8("first"), failures::add);
            leader.consensus().changeMembership(second, Bytes.utf8("second"), failures::add);
        });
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
    void forceNewGoesOnAloneWithWhatWasCommitted() {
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
}
