package io.kvorum.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.journal.SimulatedConnections.Trouble;
import io.kvorum.journal.store.Registration;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.tck.cluster.ClusterMember;
import io.kvorum.tck.cluster.ConsensusCluster;
import io.kvorum.tck.sim.disk.CrashLoss;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Replicas join and leave by themselves, in virtual time. The leader timeout is one second. */
final class ReplicasTest {
    private final Replicas replicas = new Replicas(1);
    private final ConsensusCluster cluster = replicas.cluster;

    @AfterEach
    void allAppliedTheSameEntries() {
        assertThat(cluster.history().violations()).isEmpty();
    }

    private ClusterMember leader() {
        ClusterMember leader = replicas.start("leader");
        cluster.await(leader::leads, "for a leader");
        return leader;
    }

    private ClusterMember follower(ClusterMember leader) {
        ClusterMember follower = replicas.start("follower");
        replicas.awaitMembers(leader, follower);
        return follower;
    }

    private static Membership membership(ClusterMember at) {
        return at.machine().applied().membership();
    }

    @Test
    void fiftyStartAtOnceOnAnEmptyDatabase() {
        ClusterMember[] all = new ClusterMember[50];
        for (int i = 0; i < all.length; i++) {
            all[i] = replicas.start("host" + i);
        }
        replicas.awaitMembers(all);
        cluster.awaitLeader().propose("command");
        cluster.awaitCommands(1, all);
    }

    @Test
    void aReplicaThatStopsLeavesAtTheNextPoll() {
        ClusterMember leader = leader();
        follower(leader).stop();
        cluster.runFor(Duration.ofMillis(800));
        assertThat(membership(leader).voters()).containsExactly(leader.id());
    }

    @Test
    void aDeadReplicaLeavesNothingBehindAndMayReturnFromAnotherAddress() {
        ClusterMember leader = leader();
        ClusterMember follower = follower(leader);
        follower.crash(CrashLoss.NOTHING);
        cluster.runFor(Duration.ofSeconds(3));
        assertThat(membership(leader).members()).hasSize(2);
        replicas.awaitMembers(leader);
        cluster.runFor(Duration.ofSeconds(1));
        assertThat(membership(leader).removed()).isEmpty();
        assertThat(replicas.connections.database().registrations())
                .map(Registration::member)
                .containsExactly(leader.id().value());

        replicas.restart(follower, "elsewhere");
        replicas.awaitMembers(leader, follower);
    }

    @Test
    void aReplicaThatWasCutOffReturnsWithoutARestart() {
        ClusterMember leader = leader();
        ClusterMember follower = follower(leader);
        replicas.connections.setUnreachable(follower.id()::equals);
        replicas.awaitMembers(leader);
        replicas.connections.setUnreachable(member -> false);
        cluster.await(() -> membership(leader).members().size() == 2, "for the replica to be added again");
        cluster.awaitAgreement();
        follower.propose("command");
        cluster.awaitCommands(1, leader, follower);
    }

    @Test
    void anOutageOfTheDatabaseDropsNoReplica() {
        ClusterMember leader = leader();
        follower(leader);
        int changes = leader.machine().changes().size();
        replicas.connections.set(Trouble.AWAY, true);
        cluster.runFor(Duration.ofMinutes(1));
        replicas.connections.set(Trouble.AWAY, false);
        cluster.runFor(Duration.ofMinutes(1));
        assertThat(leader.machine().changes()).hasSize(changes);
    }

    @Test
    void aReusedAddressReplacesItsDeadOwnerBeforeItExpires() {
        ClusterMember leader = leader();
        ClusterMember dead = follower(leader);
        dead.crash(CrashLoss.NOTHING);
        ClusterMember successor = replicas.start("follower");
        cluster.runFor(Duration.ofSeconds(2));
        assertThat(membership(leader).voters()).containsExactlyInAnyOrder(leader.id(), successor.id());

        // The address that it has left behind must not displace the successor
        replicas.restart(dead, "elsewhere");
        replicas.awaitMembers(leader, successor, dead);
        assertThat(replicas.halts).isEmpty();
    }

    @Test
    void ofTwoLiveProcessesWithOneAddressTheOlderStops() {
        ClusterMember leader = leader();
        ClusterMember follower = follower(leader);
        ClusterMember[] newer = {replicas.start("leader"), replicas.start("follower")};
        cluster.await(() -> !leader.alive() && !follower.alive(), "for the older ones to stop");
        replicas.awaitMembers(newer);
        assertThat(replicas.halts)
                .hasSize(2)
                .allMatch(reason -> reason.contains("its own --initial-advertise-peer-urls"));
    }

    @Test
    void aRemovedReplicaIsNotAddedAgain() {
        ClusterMember leader = leader();
        ClusterMember follower = follower(leader);
        leader.consensus()
                .changeMembership(new MembershipChange.Remove(follower.id()), Bytes.utf8("remove"), failure -> {});
        cluster.runFor(Duration.ofSeconds(10));
        leader.stop();
        cluster.runFor(Duration.ofSeconds(10));
        assertThat(membership(follower).voters()).containsExactly(leader.id());
    }

    @Test
    void staticMembersFoundTheirClusterAndStayListed() {
        Bootstrap founders = cluster.prepare(2);
        cluster.member(1).start(founders);
        cluster.member(1).crash(CrashLoss.NOTHING);
        ClusterMember replica = replicas.start("replica");
        cluster.runFor(Duration.ofSeconds(10));
        assertThat(replica.leads()).isFalse();

        cluster.member(2).start(founders);
        replicas.awaitMembers(cluster.member(1), cluster.member(2), replica);
        cluster.member(2).stop();
        cluster.runFor(Duration.ofMinutes(1));
        assertThat(replica.leads()).isTrue();
        assertThat(membership(replica).members()).hasSize(3);
    }

    @Test
    void aProcessAtTheAddressOfAStaticMemberGetsItsIdFromEntriesOrSnapshot() {
        cluster.found(1);
        ClusterMember founder = cluster.awaitLeader();
        assertThat(replicas.identify("1").memberId()).isEqualTo(founder.id());
        for (int i = 1; i <= 200; i++) {
            founder.propose("command " + i);
            cluster.awaitCommands(i, founder);
        }
        cluster.runFor(Duration.ofSeconds(20));
        assertThat(replicas.connections.database().head().first()).isGreaterThan(1);
        assertThat(replicas.identify("1").memberId()).isEqualTo(founder.id());
        assertThat(replicas.identify("2").memberId()).matches(ReplicaIds::isReplica);
    }

    @Test
    void aMemberOfAnExistingClusterFoundsNone() {
        IdentityLookup lookup = new IdentityLookup(replicas.connections.database(), new Random(1));
        assertThatThrownBy(() -> lookup.identify(List.of("http://host:2380"), false))
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("the journal does not exist");
        assertThat(replicas.connections.database().cluster()).isEmpty();
    }

    @Test
    void aDuplicateFromADroppedReplicaIsStillRecognised() {
        ProposalDeduplicator seen = new ProposalDeduplicator();
        MemberId sender = new MemberId(1);
        assertThat(seen.isNew(sender, 7)).isTrue();
        seen.retain(Membership.EMPTY);
        assertThat(seen.isNew(sender, 7)).isFalse();
        assertThat(seen.isNew(sender, 8)).isTrue();
    }
}
