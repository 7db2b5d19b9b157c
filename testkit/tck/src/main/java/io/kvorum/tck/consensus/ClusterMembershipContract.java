package io.kvorum.tck.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.tck.Slices;
import io.kvorum.tck.cluster.ClusterMember;
import io.kvorum.tck.sim.disk.CrashLoss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The membership tests of {@link ClusterConsensusContract}. */
abstract class ClusterMembershipContract extends ClusterReplicationContract {

    @Test
    void required_membership_oneBecomesThree() {
        cluster.found(1);
        ClusterMember first = cluster.awaitLeader();
        proposeAll(first, "alone", 300);
        ClusterMember second = cluster.newMember(2);
        change(first, new MembershipChange.Add(second.member(true)), "learner");
        second.start(new Bootstrap.Join(first.machine().applied().membership()));
        cluster.awaitAgreement();
        cluster.await(
                () -> second.consensus().status().role() == ConsensusStatus.Role.LEARNER,
                "for the new member to report that it is a learner");
        change(first, new MembershipChange.Promote(second.id()), "promote");
        ClusterMember third = cluster.newMember(3);
        change(first, new MembershipChange.Add(third.member(false)), "voter");
        third.start(new Bootstrap.Join(first.machine().applied().membership()));
        cluster.awaitAgreement();
        assertThat(first.machine().applied().membership().voters())
                .containsExactly(first.id(), second.id(), third.id());
        first.crash(CrashLoss.ALL_UNSYNCED);
        ClusterMember successor = cluster.awaitLeaderOtherThan(first);
        successor.propose("without the first");
        cluster.awaitCommands(301, second, third);
    }

    /** With two voters before the promotion, the loss of the leader leaves a majority only if the promoted member votes. */
    @Test
    void required_membership_aPromotedLearnerVotesWithoutARestart() {
        ClusterMember promoted = promoteALearnerBesideTwoVoters();
        ClusterMember old = cluster.awaitLeader();
        old.crash(CrashLoss.NOTHING);
        cluster.awaitLeaderOtherThan(old).propose("after the failover");
        cluster.awaitCommands(1, promoted);
    }

    /** The other survivor lacks a committed entry, so in Raft only the promoted member can win the election. */
    @Test
    void required_membership_aPromotedLearnerCanLeadWithoutARestart() {
        ClusterMember promoted = promoteALearnerBesideTwoVoters();
        ClusterMember old = cluster.awaitLeader();
        ClusterMember lagging = cluster.otherThan(old, promoted);
        lagging.crash(CrashLoss.NOTHING);
        old.propose("before the failover");
        cluster.awaitCommands(1, old, promoted);
        old.crash(CrashLoss.NOTHING);
        lagging.restart();
        ClusterMember successor = cluster.awaitLeader();
        if (successor != promoted) {
            // An algorithm may let a member win first and fetch the missing entry afterwards
            cluster.awaitAgreement();
            cluster.await(successor.consensus().transferLeadership(promoted.id()), "for the leadership transfer");
        }
        cluster.await(promoted::leads, "for the promoted member to become the leader");
        promoted.propose("after the failover");
        cluster.awaitCommands(2, promoted, lagging);
    }

    private ClusterMember promoteALearnerBesideTwoVoters() {
        cluster.found(2);
        ClusterMember leader = cluster.awaitLeader();
        ClusterMember learner = cluster.newMember(3);
        change(leader, new MembershipChange.Add(learner.member(true)), "add a learner");
        learner.start(new Bootstrap.Join(leader.machine().applied().membership()));
        cluster.awaitAgreement();
        change(leader, new MembershipChange.Promote(learner.id()), "promote the learner");
        cluster.awaitAgreement();
        return learner;
    }

    @Test
    void required_membership_aSecondChangeWaitsForTheFirst() {
        cluster.found(3);
        ClusterMember leader = cluster.awaitLeader();
        List<ProposalFailure> failures = new ArrayList<>();
        leader.consensus()
                .changeMembership(
                        new MembershipChange.Remove(cluster.otherThan(leader).id()),
                        Slices.utf8("first"),
                        failures::add);
        leader.consensus()
                .changeMembership(
                        new MembershipChange.Add(cluster.newMember(4).member(false)),
                        Slices.utf8("second"),
                        failures::add);
        cluster.await(() -> !failures.isEmpty(), "for the second change to be rejected");
        assertThat(failures).singleElement().isInstanceOf(ProposalFailure.Dropped.class);
    }

    @Test
    void required_membership_aLeaderCanBeRemoved() {
        for (int size = 2; size <= 5; size++) {
            begin(seed());
            removeLeaderOf(size);
            noRuleWasBroken();
        }
    }

    private void removeLeaderOf(int size) {
        cluster.found(size);
        ClusterMember leader = cluster.awaitLeader();
        change(leader, new MembershipChange.Remove(leader.id()), "remove the leader");
        // A server also stops when it learns that it was removed
        leader.crash(CrashLoss.NOTHING);
        ClusterMember successor = cluster.awaitLeaderOtherThan(leader);
        successor.propose("without the old leader");
        cluster.await(() -> successor.machine().commandCount() == 1, "for a command without the old leader");
        assertThat(successor.machine().applied().membership().members()).hasSize(size - 1);
        assertThat(successor.machine().applied().membership().removed()).containsExactly(leader.id());
    }

    @Test
    void required_membership_aFollowerCanBeRemoved() {
        for (int size = 2; size <= 5; size++) {
            begin(seed());
            removeFollowerOf(size);
            noRuleWasBroken();
        }
    }

    private void removeFollowerOf(int size) {
        cluster.found(size);
        ClusterMember leader = cluster.awaitLeader();
        ClusterMember follower = cluster.otherThan(leader);
        change(leader, new MembershipChange.Remove(follower.id()), "remove a follower");
        leader.propose("without it");
        cluster.await(() -> leader.machine().commandCount() == 1, "for a command without the removed follower");
        cluster.await(
                () -> follower.machine().applied().membership().removed().contains(follower.id()),
                "for the member to learn that it was removed");
        cluster.runFor(Duration.ofSeconds(10));
        assertThat(leader.leads())
                .as("the removed member must not disrupt the cluster")
                .isTrue();
    }

    @Test
    void required_membership_newAddressesReachEverybody() {
        cluster.found(3);
        ClusterMember leader = cluster.awaitLeader();
        ClusterMember moved = cluster.otherThan(leader);
        change(
                leader,
                new MembershipChange.UpdateAddresses(moved.id(), List.of("http://elsewhere:2380")),
                "new addresses");
        cluster.awaitAgreement();
        cluster.members()
                .forEach(member -> assertThat(member.machine()
                                .applied()
                                .membership()
                                .find(moved.id())
                                .orElseThrow()
                                .peerUrls())
                        .containsExactly("http://elsewhere:2380"));
    }

    @Test
    void required_membership_aMemberThatSleptThroughManyChangesIsFound() {
        cluster.found(3);
        ClusterMember leader = cluster.awaitLeader();
        ClusterMember away = cluster.otherThan(leader);
        ClusterMember other = cluster.otherThan(leader, away);
        away.crash(CrashLoss.NOTHING);
        for (long id = 4; id <= 5; id++) {
            ClusterMember added = cluster.newMember(id);
            change(leader, new MembershipChange.Add(added.member(false)), "add " + id);
            added.start(new Bootstrap.Join(leader.machine().applied().membership()));
            cluster.awaitAgreement();
        }
        change(leader, new MembershipChange.Remove(other.id()), "remove the other");
        other.crash(CrashLoss.NOTHING);
        change(leader, new MembershipChange.Remove(leader.id()), "remove the leader");
        leader.crash(CrashLoss.NOTHING);
        ClusterMember present = cluster.awaitLeaderOtherThan(leader);
        // All peers that the restarting member knows have been removed
        away.restart();
        present.propose("for all");
        cluster.await(() -> away.machine().commandCount() == 1, "for the member that was down to catch up");
    }

    @Test
    void required_membership_forceNewGoesOnAloneWithWhatWasCommitted() {
        cluster.found(3);
        ClusterMember leader = cluster.awaitLeader();
        proposeAll(leader, "command", 30);
        cluster.awaitAgreement();
        cluster.members().forEach(member -> member.crash(CrashLoss.RANDOM));
        ClusterMember survivor = cluster.members().get(2);
        survivor.start(new Bootstrap.ForceNew());
        cluster.await(survivor::leads, "for the survivor to become the leader");
        survivor.propose("alone");
        cluster.awaitCommands(31, survivor);
        assertThat(survivor.machine().applied().membership().voters()).containsExactly(survivor.id());
        survivor.crash(CrashLoss.ALL_UNSYNCED);
        survivor.restart();
        cluster.await(survivor::leads, "for the survivor to become the leader again");
    }

    /** Requests a change at a member, and waits until that member has applied it. */
    private void change(ClusterMember at, MembershipChange change, String context) {
        boolean[] requested = new boolean[1];
        cluster.await(
                () -> {
                    if (!requested[0]) {
                        requested[0] = true;
                        // Refused while another change is under way or the leader is new
                        at.consensus().changeMembership(change, Slices.utf8(context), failure -> requested[0] = false);
                    }
                    return at.machine().changes().stream()
                            .map(CommittedEntry.MembershipChanged::context)
                            .anyMatch(Bytes.utf8(context)::equals);
                },
                "for " + context);
    }
}
