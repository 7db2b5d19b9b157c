package io.kvorum.e2e.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.ClusterGrpc;
import io.kvorum.api.etcdserverpb.MemberAddRequest;
import io.kvorum.api.etcdserverpb.MemberPromoteRequest;
import io.kvorum.api.etcdserverpb.MemberRemoveRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.e2e.fixtures.ChosenParts;
import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.e2e.fixtures.Fingerprints;
import io.kvorum.e2e.fixtures.Http;
import io.kvorum.e2e.fixtures.Injected;
import io.kvorum.e2e.fixtures.Judgement;
import io.kvorum.e2e.fixtures.LeaderWaits;
import io.kvorum.e2e.fixtures.Load;
import io.kvorum.e2e.fixtures.Metronome;
import io.kvorum.e2e.fixtures.Requests;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.testing.Await;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.RepetitionInfo;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestInstance.Lifecycle;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Three real members under load while they are killed, paused and cut off. After each fault the cluster serves again by
 * itself, and what clients were told since the start is judged: nothing acknowledged is lost, nothing took effect twice,
 * nobody saw time run backwards, no watch missed or repeated a change, and all members have the same history.
 *
 * <p>{@code -Pfailures} runs the long form: more rounds, and the tests that take long. The seed of the load comes from
 * system property {@code kvorum.failures.seed}.
 */
@TestInstance(Lifecycle.PER_CLASS)
@Tag("failures")
public class FailuresIT {
    private static final Logger LOG = LoggerFactory.getLogger(FailuresIT.class);
    private static final String LONG_FORM = "kvorum.failures.long";

    private static final int HEARTBEAT_MILLISECONDS = 100;
    private static final int ELECTION_TICKS = 10;
    private static final int MORE_LOSSES_MAX = 9;
    private static final int TICK_ATTEMPTS_MAX = 20;
    private static final String TICKS = "kvorum_raft_ticks_total";

    private final Injected injected = new Injected();
    private final LeaderWaits waits = new LeaderWaits(ELECTION_TICKS);
    private TestCluster cluster;
    private Load load;
    private Judgement judgement;

    private static String[] flags() {
        return new String[] {
            "--heartbeat-interval=" + HEARTBEAT_MILLISECONDS,
            "--election-timeout=" + ELECTION_TICKS * HEARTBEAT_MILLISECONDS
        };
    }

    @BeforeAll
    void startThreeMembersAndLoad(@TempDir Path directory) {
        cluster = Clusters.start(directory, 3, flags());
        load = new Load(cluster, Long.getLong("kvorum.failures.seed", 1));
        judgement = new Judgement(cluster, load);
        load.awaitProgress("at the start");
    }

    @AfterAll
    void everythingWasRightAndInTime() {
        try {
            if (judgement == null) {
                // The cluster never started, which was reported
                return;
            }
            judgement.passFinally();
            cluster.members().forEach(Fingerprints::assertComparedWithoutMismatch);
            // How long an election takes depends on the machine, so only the long form judges it.
            if (!ChosenParts.isRaft() || !Boolean.getBoolean(LONG_FORM)) {
                return;
            }
            for (int i = 0; i < MORE_LOSSES_MAX && !waits.mostInTime(); i++) {
                pauseOfTheLeaderForLongerThanTheElectionTimeout();
            }
            waits.judge();
        } finally {
            stop();
        }
    }

    private void stop() {
        if (load != null) {
            load.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @AfterEach
    void somethingWasInjectedAndNothingIsWrong() {
        cluster.heal();
        injected.stateAll();
        long milliseconds = load.awaitProgress("after the fault was over");
        LOG.atInfo().addKeyValue("milliseconds", milliseconds).log("the cluster took writes again");
        judgement.pass();
    }

    @Test
    @Tag("smoke")
    void s163_killOfTheLeader() {
        TestMember leader = cluster.leader();
        kill(leader);
        load.awaitProgress("without its leader");
        noteLoss(leader);
        assertThat(cluster.leader()).isNotSameAs(leader);
        bringBack(leader);
    }

    @Test
    @Tag("deep")
    void s163_s164_killOfAFollowerAndThenOfTheLeader() {
        TestMember leader = cluster.leader();
        TestMember follower = cluster.othersThan(leader).get(0);
        kill(follower);
        load.awaitProgress("without a follower");
        kill(leader);
        TestMember rest = cluster.members().stream()
                .filter(member -> member.process().isAlive())
                .findFirst()
                .orElseThrow();
        RangeResponse stillRead = Clusters.client(rest)
                .kv()
                .range(Requests.range("k0", "k1").setSerializable(true).build());
        assertThat(stillRead.getHeader().getRevision()).isGreaterThan(1);
        leader.launch();
        bringBack(follower);
        leader.awaitReady();
        tellWait();
    }

    @Test
    void s166_killOfAll() {
        long acknowledged = load.acknowledgedPuts();
        assertThat(acknowledged).isPositive();
        cluster.members().forEach(this::kill);
        cluster.members().forEach(TestMember::launch);
        cluster.members().forEach(member -> member.awaitReady());
        tellWait();
    }

    @Test
    @Tag("deep")
    void pauseOfTheLeaderForLongerThanTheElectionTimeout() {
        TestMember leader = cluster.leader();
        StatusResponse before = leader.awaitStatus();
        leader.pause();
        try {
            load.awaitProgress("while its leader was paused");
            noteLoss(leader);
            assertThat(cluster.leaderAmong(cluster.othersThan(leader))
                            .awaitStatus()
                            .getRaftTerm())
                    .as("an election took place meanwhile")
                    .isGreaterThan(before.getRaftTerm());
            injected.note("pause of the leader " + leader.name());
        } finally {
            leader.resume();
        }
        Clusters.awaitAgreement(cluster);
    }

    @Test
    @DisabledIfSystemProperty(
            named = "kvorum.testing.consensus",
            matches = "journal",
            disabledReason = "a leader that reaches the database stays the leader")
    @Tag("deep")
    void s165_partitionOfTheLeader() {
        TestMember leader = cluster.leader();
        long before = cluster.droppedChunks();
        leader.isolate();
        load.awaitProgress("while its leader was cut off");
        noteLoss(leader);
        assertThat(cluster.leaderAmong(cluster.othersThan(leader))).isNotSameAs(leader);
        noteCut(leader, before);
        cluster.heal();
        Clusters.awaitAgreement(cluster);
    }

    @Test
    @Tag("deep")
    void partitionOfAFollower() {
        TestMember follower = cluster.follower();
        long term = cluster.leader().awaitStatus().getRaftTerm();
        long before = cluster.droppedChunks();
        follower.isolate();
        load.awaitProgress("while a follower was cut off");
        awaitTicksOf(follower, 3 * ELECTION_TICKS);
        noteCut(follower, before);
        cluster.heal();
        Clusters.awaitAgreement(cluster);
        LOG.atInfo()
                .addKeyValue("before", term)
                .addKeyValue("after", cluster.leader().awaitStatus().getRaftTerm())
                .log("terms around the partition of a follower");
    }

    /** After the kill, a majority exists only if the promoted member votes. It must then lead, too, without a restart. */
    @Test
    @Tag("deep")
    void aPromotedLearnerReplacesAMemberAndTakesOverFromAKilledLeader() {
        TestMember replaced = cluster.follower();
        long replacedId = replaced.awaitStatus().getHeader().getMemberId();
        kill(replaced);
        cluster.discard(replaced);
        changeMembership(
                "the removal of " + replaced.name(),
                cluster.members(),
                members -> members.memberRemove(
                        MemberRemoveRequest.newBuilder().setID(replacedId).build()));
        TestMember learner = cluster.newMember("learner", flags());
        join(learner, true);
        long learnerId = learner.awaitStatus().getHeader().getMemberId();
        changeMembership(
                "the promotion",
                cluster.othersThan(learner),
                members -> members.memberPromote(
                        MemberPromoteRequest.newBuilder().setID(learnerId).build()));
        long promotion = cluster.leader().awaitStatus().getRaftIndex();
        Await.until(
                () -> "every member applies the promotion\n" + cluster.logs(),
                () -> cluster.members().stream()
                        .allMatch(member -> member.awaitStatus().getRaftAppliedIndex() >= promotion));
        TestMember leader = cluster.leader();
        kill(leader);
        load.awaitProgress("with the promoted member, without its leader");
        bringBack(leader);
        cluster.transferLeadership(learner);
    }

    @Test
    @EnabledIfSystemProperty(named = LONG_FORM, matches = "true", disabledReason = "part of -Pfailures")
    @Tag("deep")
    void rollingRestart() {
        for (TestMember member : cluster.members()) {
            assertThat(member.process().stop()).isEqualTo(143);
            injected.note("stop of " + member.name());
            bringBack(member);
            load.awaitProgress("after " + member.name() + " was restarted");
        }
    }

    @Test
    @EnabledIfSystemProperty(named = LONG_FORM, matches = "true", disabledReason = "part of -Pfailures")
    @Tag("deep")
    void aMemberThatLostItsDataIsReplaced() {
        TestMember lost = cluster.follower();
        long id = lost.awaitStatus().getHeader().getMemberId();
        kill(lost);
        Clusters.client(cluster.leaderAmong(cluster.othersThan(lost)))
                .cluster()
                .memberRemove(MemberRemoveRequest.newBuilder().setID(id).build());
        cluster.discard(lost);
        join(cluster.newMember(lost.name() + "-again", flags()), false);
    }

    @Test
    @EnabledIfSystemProperty(named = LONG_FORM, matches = "true", disabledReason = "part of -Pfailures")
    @Tag("deep")
    void s65_fromThreeMembersToFiveAndBack() {
        join(cluster.newMember("n4", flags()), false);
        join(cluster.newMember("n5", flags()), false);
        load.awaitProgress("with five members");
        for (int i = 0; i < 2; i++) {
            TestMember leader = cluster.leader();
            long id = leader.awaitStatus().getHeader().getMemberId();
            Clusters.client(leader)
                    .cluster()
                    .memberRemove(MemberRemoveRequest.newBuilder().setID(id).build());
            assertThat(leader.process().exitStatus()).isZero();
            injected.note("removal of the leader " + leader.name());
            cluster.discard(leader);
            load.awaitProgress("after its leader was removed");
        }
        assertThat(cluster.members()).hasSize(3);
    }

    @RepeatedTest(12)
    @EnabledIfSystemProperty(named = LONG_FORM, matches = "true", disabledReason = "part of -Pfailures")
    @Tag("deep")
    void oneFaultAfterTheOther(RepetitionInfo round) {
        switch (round.getCurrentRepetition() % 6) {
            case 0 -> s163_killOfTheLeader();
            case 1 -> s165_partitionOfTheLeader();
            case 2 -> pauseOfTheLeaderForLongerThanTheElectionTimeout();
            case 3 -> s163_s164_killOfAFollowerAndThenOfTheLeader();
            case 4 -> partitionOfAFollower();
            default -> s166_killOfAll();
        }
    }

    private void join(TestMember newcomer, boolean learner) {
        changeMembership(
                "the addition of " + newcomer.name(),
                cluster.othersThan(newcomer),
                members -> members.memberAdd(MemberAddRequest.newBuilder()
                        .addPeerURLs(newcomer.peerUrl())
                        .setIsLearner(learner)
                        .build()));
        cluster.join(newcomer);
        newcomer.awaitReady();
        Clusters.awaitAgreement(cluster);
    }

    /** The leader refuses a change until the members have been connected for a while, and a promotion until the learner has caught up. */
    private void changeMembership(
            String what, List<TestMember> voters, Consumer<ClusterGrpc.ClusterBlockingStub> change) {
        Await.until(Duration.ofSeconds(60), () -> "the cluster accepts " + what + "\n" + cluster.logs(), () -> {
            try {
                change.accept(Clusters.client(cluster.leaderAmong(voters)).cluster());
                return true;
            } catch (StatusRuntimeException refused) {
                LOG.atDebug().addKeyValue("response", refused.getMessage()).log("{} is not accepted yet", what);
                return false;
            }
        });
    }

    private void noteLoss(TestMember leader) {
        if (ChosenParts.isRaft()) {
            waits.noteLoss(cluster.leaderAmong(cluster.othersThan(leader)));
        }
    }

    /** For people: members that are just started are busy with that, so this is not judged. */
    private void tellWait() {
        if (ChosenParts.isRaft()) {
            LOG.info(
                    "a majority was back for {} ticks without a leader",
                    LeaderWaits.sinceMajority(cluster.members(), 2));
        }
    }

    private void kill(TestMember member) {
        assertThat(member.process().isAlive())
                .as(member.name() + " runs before it is killed")
                .isTrue();
        member.kill();
        assertThat(member.process().exitStatus()).isEqualTo(ServerProcess.KILLED);
        injected.note("kill -9 of " + member.name());
    }

    private void noteCut(TestMember member, long swallowedBefore) {
        long swallowed = cluster.droppedChunks() - swallowedBefore;
        assertThat(swallowed).as("pieces of data that went nowhere").isPositive();
        injected.note("a cut around " + member.name() + " that swallowed " + swallowed + " pieces of data");
    }

    private void bringBack(TestMember member) {
        member.launch();
        member.awaitReady();
    }

    /**
     * Waits until a member's timer has counted so many ticks, and sees that they are as long as they should be: hardly more
     * beats of a metronome than ticks. The machine may hinder only one of both for a while, so one of a few times counts.
     */
    private void awaitTicksOf(TestMember member, int count) {
        try (Metronome metronome = new Metronome(HEARTBEAT_MILLISECONDS)) {
            if (!ChosenParts.isRaft()) {
                Await.until(() -> count + " beats", () -> metronome.beats() >= count);
                return;
            }
            long beats = 0;
            boolean inTime = false;
            for (int attempt = 0; attempt < TICK_ATTEMPTS_MAX && !inTime; attempt++) {
                long beatsBefore = metronome.beats();
                long ticksBefore = Http.metric(member.endpoint(), TICKS);
                Await.until(
                        Duration.ofSeconds(90),
                        () -> "ticks of " + member.name(),
                        () -> Http.metric(member.endpoint(), TICKS) >= ticksBefore + count);
                beats = metronome.beats() - beatsBefore;
                inTime = 2 * beats < 3L * count;
            }
            assertThat(inTime).as("%d ticks took %d beats", count, beats).isTrue();
        }
    }
}
