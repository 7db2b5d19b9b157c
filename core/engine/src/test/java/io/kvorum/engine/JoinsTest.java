package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.Cluster;
import io.kvorum.api.Maintenance;
import io.kvorum.api.etcdserverpb.AlarmMember;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.MemberRemoveRequest;
import io.kvorum.engine.JoinWorld.Host;
import io.kvorum.engine.cluster.MembersProtocol;
import io.kvorum.engine.config.JoinSecret;
import io.kvorum.engine.config.PeerTrust;
import io.kvorum.engine.join.Application;
import io.kvorum.engine.join.Decision;
import io.kvorum.engine.join.JoinIds;
import io.kvorum.engine.join.LocalData;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.DataLossException;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.peer.PeerTarget;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class JoinsTest {

    private static final Optional<String> SECRET = Optional.of("a secret of the cluster");
    private static final LocalData EMPTY = new LocalData.Empty();
    private static final LocalData LOST = new LocalData.Lost(OptionalLong.of(EngineWorld.CLUSTER_ID));
    private static final Duration PROMOTION = Duration.ofSeconds(7);

    private static JoinWorld running(int size) {
        return new JoinWorld(size, size, JoinWorld.policy(SECRET, false));
    }

    private static MemberId id(long value) {
        return new MemberId(value);
    }

    @Test
    void aWipedMemberIsReplacedAndPromotedAfterTheDelay() {
        JoinWorld cluster = running(3);
        MemberId replacement = cluster.enter(cluster.wipe(3));
        assertThat(cluster.membership().removed()).containsExactly(id(3));
        assertThat(JoinIds.purposeOf(replacement)).contains(JoinIds.Purpose.REPLACEMENT);
        CompletableFuture<Void> promoted =
                cluster.world.node(replacement.value()).engine().promoted().toCompletableFuture();

        cluster.world.run(Duration.ofSeconds(4));
        assertThat(cluster.membership().learners()).containsExactly(replacement);
        assertThat(promoted).isNotDone();
        cluster.world.run(Duration.ofSeconds(3));
        assertThat(cluster.membership().voters()).containsExactlyInAnyOrder(id(1), id(2), replacement);
        assertThat(promoted).isDone();
    }

    @Test
    void aNewLeaderContinuesAfterEachStep() {
        JoinWorld cluster = running(3);
        Host process = cluster.wipe(3);
        cluster.world.simulation.runUntil(() -> cluster.membership().members().size() == 4, EngineWorld.PATIENCE);
        assertThat(cluster.membership().removed()).isEmpty();
        cluster.world.log.lead(id(2));
        MemberId replacement = cluster.enter(process);
        cluster.world.log.lead(id(1));
        cluster.world.run(PROMOTION);
        assertThat(cluster.membership().voters()).containsExactlyInAnyOrder(id(1), id(2), replacement);
        assertThat(cluster.membership().removed()).containsExactly(id(3));
    }

    @Test
    void aLearnerThatFallsBehindIsNotPromoted() {
        JoinWorld cluster = running(3);
        MemberId replacement = cluster.enter(cluster.wipe(3));
        cluster.world.run(Duration.ofSeconds(2));
        cluster.world.node(replacement.value()).consensus().delivering = false;
        cluster.world.log.lead(id(2));
        cluster.world.run(Duration.ofSeconds(20));
        cluster.world.node(replacement.value()).consensus().delivering = true;
        cluster.world.log.deliver();
        cluster.world.run(Duration.ofSeconds(4));
        assertThat(cluster.membership().learners()).containsExactly(replacement);
        cluster.world.run(Duration.ofSeconds(2));
        assertThat(cluster.membership().learners()).isEmpty();
    }

    @Test
    void twoWipedMembersAreReplacedOneAtATime() {
        JoinWorld cluster = running(5);
        cluster.kill(id(5));
        cluster.enter(cluster.wipe(4));
        Host second = cluster.founder(5, EMPTY);
        cluster.world.run(Duration.ofSeconds(3));
        assertThat(second.applicant().waitingFor()).contains("one at a time");
        cluster.enter(second);
        cluster.world.run(PROMOTION);
        assertThat(cluster.membership().voters()).hasSize(5).doesNotContain(id(4), id(5));
    }

    @Test
    void aLearnerThatNeverStartsBlocksNoOtherAndCanBeReplacedLater() {
        JoinWorld cluster = running(5);
        cluster.kill(id(5));
        MemberId silent = cluster.admitted(cluster.wipe(4));
        cluster.enter(cluster.founder(5, EMPTY));
        cluster.enter(cluster.founder(4, EMPTY));
        cluster.world.run(PROMOTION);
        assertThat(cluster.membership().voters()).hasSize(5);
        assertThat(cluster.membership().removed()).containsExactlyInAnyOrder(id(4), id(5), silent);
    }

    @Test
    void aMemberThatKeepsFailingIsDelayed() {
        JoinWorld cluster = running(3);
        cluster.admitted(cluster.wipe(3));
        cluster.admitted(cluster.founder(3, EMPTY));
        cluster.world.log.lead(id(2));
        Host third = cluster.founder(3, EMPTY);
        assertThat(cluster.stillWaiting(third)).contains("replaced 2 times within an hour");
        assertThat(cluster.world.node(1).runtime().metrics().exposition())
                .contains("kvorum_member_recent_replacements 2", "kvorum_member_joins_in_progress 1");
        cluster.world.run(Duration.ofMinutes(1));
        assertThat(cluster.await(third)).isInstanceOf(Decision.Join.class);
    }

    @Test
    void aRunningMemberIsNotReplacedByAProcessThatClaimsItsAddress() {
        JoinWorld cluster = running(3);
        Host other = cluster.apply(cluster.founderApplication(3, EMPTY), EngineWorld.url(8));
        assertThat(cluster.stillWaiting(other)).contains("another process responds");
        cluster.kill(id(3));
        assertThat(cluster.stillWaiting(other)).contains("the leader cannot reach this member");
        assertThat(cluster.membership().members()).hasSize(3);
    }

    @Test
    void nothingIsReplacedWithoutAHealthyMajority() {
        JoinWorld cluster = running(3);
        Host second = cluster.wipe(2);
        Host third = cluster.wipe(3);
        assertThat(cluster.stillWaiting(second)).contains("only 1 of 3");
        cluster.world.log.lead(null);
        assertThat(cluster.stillWaiting(second)).contains("--force-new-cluster");
        cluster.kill(id(1));
        assertThat(cluster.stillWaiting(third)).contains(EngineWorld.url(1), "--force-new-cluster");
        assertThat(third.agreed()).isFalse();

        JoinWorld pair = running(2);
        assertThat(pair.stillWaiting(pair.wipe(2))).contains("only 1 of 2");
    }

    @Test
    void foundersStartWhenAllHaveAgreedEvenIfOneIsKilledInBetween() {
        JoinWorld cluster = new JoinWorld(3, 0, JoinWorld.policy(SECRET, false));
        Host first = cluster.founder(1, EMPTY);
        Host second = cluster.founder(2, EMPTY);
        assertThat(cluster.stillWaiting(first)).contains(EngineWorld.url(3));
        Host third = cluster.founder(3, EMPTY);
        cluster.world.simulation.runUntil(third.agreed()::get, EngineWorld.PATIENCE);
        third.runtime().crash();
        cluster.stillWaiting(first);
        assertThat(List.of(first, second, cluster.founder(3, new LocalData.Agreed())))
                .allSatisfy(founder -> assertThat(cluster.await(founder)).isEqualTo(new Decision.Found()));
    }

    @Test
    void aFounderWithDamagedDataPreventsANewCluster() {
        JoinWorld cluster = new JoinWorld(2, 0, JoinWorld.policy(SECRET, false));
        Host damaged = cluster.founder(1, LOST);
        assertThat(cluster.stillWaiting(cluster.founder(2, EMPTY))).contains("has data of an existing cluster");
        assertThat(damaged.decision()).isNotDone();
    }

    @Test
    void anUnstartedFounderKeepsItsIdOnlyIfItHasAgreed() {
        JoinWorld late = new JoinWorld(3, 2, JoinWorld.policy(SECRET, false));
        assertThat(late.await(late.founder(3, new LocalData.Agreed()))).isEqualTo(new Decision.Found());

        JoinWorld wiped = new JoinWorld(3, 2, JoinWorld.policy(SECRET, false));
        assertThat(wiped.admitted(wiped.founder(3, EMPTY))).isNotEqualTo(id(3));

        JoinWorld rolledBack = running(3);
        rolledBack.kill(id(3));
        assertThat(rolledBack.admitted(rolledBack.founder(3, new LocalData.Agreed())))
                .isNotEqualTo(id(3));
    }

    @Test
    void onlyARunningFounderCompletesAFounding() {
        JoinWorld cluster = new JoinWorld(3, 2, JoinWorld.policy(SECRET, false));
        cluster.enter(cluster.joiner(4, SECRET, false, EMPTY));
        cluster.kill(id(1));
        cluster.kill(id(2));
        Application third = cluster.founderApplication(3, new LocalData.Agreed());

        Host process = cluster.apply(new Application(
                third.name(),
                third.peerUrls(),
                third.founders(),
                List.of(EngineWorld.url(4)),
                true,
                true,
                false,
                third.secret(),
                third.data()));

        assertThat(cluster.stillWaiting(process)).contains("no reachable leader");
    }

    @Test
    void aNewAddressNeedsTheSecretOrAVerifiedCertificate() {
        JoinWorld cluster = new JoinWorld(1, 1, JoinWorld.policy(SECRET, true));
        assertRefused(cluster, cluster.joiner(2, Optional.empty(), true, EMPTY), "missing or wrong");
        assertRefused(cluster, cluster.joiner(3, Optional.of("another secret"), true, EMPTY), "missing or wrong");
        MemberId joined = cluster.enter(cluster.joiner(4, SECRET, false, EMPTY));
        cluster.world.run(PROMOTION);
        assertThat(cluster.membership().voters()).containsExactlyInAnyOrder(id(1), joined);

        JoinWorld verified = new JoinWorld(3, 3, JoinWorld.policy(Optional.empty(), true));
        assertThat(JoinIds.purposeOf(verified.admitted(verified.joiner(4, Optional.empty(), false, EMPTY))))
                .contains(JoinIds.Purpose.JOIN);

        JoinWorld open = new JoinWorld(3, 3, JoinWorld.policy(Optional.empty(), false));
        assertRefused(open, open.joiner(4, SECRET, true, EMPTY), "does not verify peer certificates");
    }

    private static JoinWorld withAuthentication(Optional<String> secret, PeerTrust trust) {
        JoinWorld cluster = new JoinWorld(3, 3, JoinWorld.policy(secret, trust));
        new UsersWorld(cluster.world).enable();
        return cluster;
    }

    @Test
    void aClientsCertificateIsEnoughToJoinOnlyWithoutAuthentication() {
        JoinWorld cluster = new JoinWorld(3, 3, JoinWorld.policy(Optional.empty(), PeerTrust.CLIENTS_TOO));
        MemberId joined = cluster.enter(cluster.joiner(4, Optional.empty(), false, EMPTY));
        cluster.world.run(PROMOTION);
        new UsersWorld(cluster.world).enable();

        assertRefused(cluster, cluster.joiner(5, Optional.empty(), true, EMPTY), "also issues client certificates");

        MemberId replacement = cluster.enter(cluster.wipe(3));
        cluster.world.run(PROMOTION);
        assertThat(cluster.membership().voters()).containsExactlyInAnyOrder(id(1), id(2), joined, replacement);
    }

    @Test
    void withAuthenticationTheSecretOrAMembersCertificateIsEnoughToJoin() {
        JoinWorld bySecret = withAuthentication(SECRET, PeerTrust.CLIENTS_TOO);
        assertThat(JoinIds.purposeOf(bySecret.admitted(bySecret.joiner(4, SECRET, false, EMPTY))))
                .contains(JoinIds.Purpose.JOIN);

        JoinWorld byName = withAuthentication(Optional.empty(), PeerTrust.MEMBERS_ONLY);
        assertThat(JoinIds.purposeOf(byName.admitted(byName.joiner(4, Optional.empty(), false, EMPTY))))
                .contains(JoinIds.Purpose.JOIN);
    }

    @Test
    void joinAloneReplacesOnlyAnUnfinishedLearner() {
        JoinWorld cluster = running(3);
        cluster.admitted(cluster.joiner(4, SECRET, false, EMPTY));
        MemberId joined = cluster.enter(cluster.joiner(4, SECRET, false, EMPTY));
        cluster.world.run(PROMOTION);
        cluster.kill(joined);
        assertRefused(cluster, cluster.joiner(4, SECRET, false, EMPTY), "--auto-rejoin");
    }

    @Test
    void anInterruptedJoinContinuesWithItsIdEvenWithoutALeader() {
        JoinWorld cluster = running(3);
        MemberId joined = cluster.admitted(cluster.joiner(4, SECRET, false, EMPTY));
        cluster.world.log.lead(null);
        LocalData joining = new LocalData.Joining(EngineWorld.CLUSTER_ID, joined);
        assertThat(cluster.admitted(cluster.joiner(4, SECRET, false, joining))).isEqualTo(joined);
    }

    @Test
    void anOperatorsLearnerKeepsItsRoleAndCountsTowardsTheLimit() {
        JoinWorld cluster = running(3);
        MemberId added = id(cluster.world.addLearner());
        assertThat(cluster.stillWaiting(cluster.joiner(4, SECRET, true, EMPTY))).contains("--max-learners");
        Application existing = new Application(
                "n9",
                List.of(EngineWorld.url(9)),
                Optional.empty(),
                List.of(EngineWorld.url(1)),
                true,
                false,
                true,
                Optional.empty(),
                EMPTY);
        assertThat(cluster.enter(cluster.apply(existing))).isEqualTo(added);
        cluster.world.run(PROMOTION);
        cluster.kill(added);
        MemberId replacement = cluster.enter(cluster.apply(existing));
        cluster.enter(cluster.wipe(3));
        cluster.world.run(PROMOTION);
        assertThat(cluster.membership().learners()).containsExactly(replacement).doesNotContain(added);
    }

    @Test
    void aRemovedMemberStaysOutUntilItsDirectoryIsEmpty() {
        JoinWorld cluster = running(3);
        cluster.kill(id(3));
        cluster.world.call(
                cluster.world.node(1).service(Cluster.class)::memberRemove,
                MemberRemoveRequest.newBuilder().setID(3).build());
        for (LocalData data : List.of(LOST, new LocalData.Removed(EngineWorld.CLUSTER_ID, id(3)))) {
            assertThat(cluster.await(cluster.joiner(3, SECRET, true, data))).isEqualTo(new Decision.StayOut());
        }
        assertRefused(cluster, cluster.founder(3, EMPTY), "--join");
        assertThat(cluster.await(cluster.joiner(3, SECRET, true, EMPTY))).isInstanceOf(Decision.Join.class);
    }

    @Test
    void aDiskFromBeforeAReplacementIsReplacedAgain() {
        JoinWorld cluster = running(3);
        MemberId first = cluster.admitted(cluster.wipe(3));
        cluster.admitted(cluster.founder(3, new LocalData.Removed(EngineWorld.CLUSTER_ID, id(3))));
        assertThat(cluster.membership().removed()).containsExactlyInAnyOrder(id(3), first);
    }

    @Test
    void aCorruptMemberStopsAndItsAlarmIsClearedAfterTheReplacement() {
        JoinWorld cluster = running(3);
        List<Throwable> causes = new ArrayList<>();
        cluster.world.node(3).runtime().onHalt(halt -> causes.add(halt.cause()));
        cluster.kill(id(2));
        alarm(cluster, AlarmRequest.AlarmAction.ACTIVATE);
        cluster.world.run(Duration.ofSeconds(5));
        assertThat(causes).as("without a healthy majority").isEmpty();

        cluster.world.restart(2, cluster::configure, List.of());
        cluster.world.run(Duration.ofSeconds(5));
        assertThat(causes).singleElement().isInstanceOf(DataLossException.class);
        assertThat(alarm(cluster, AlarmRequest.AlarmAction.GET)).hasSize(1);

        cluster.kill(id(3));
        cluster.enter(cluster.founder(3, LOST));
        cluster.world.run(Duration.ofSeconds(20));
        assertThat(alarm(cluster, AlarmRequest.AlarmAction.GET)).isEmpty();
    }

    @Test
    void aWipedMemberWithOutdatedAddressesIsFoundByItsCluster() {
        JoinWorld cluster = running(3);
        cluster.kill(id(3));
        cluster.enter(cluster.apply(outdated("n3", SECRET)));
        assertThat(cluster.membership().removed()).containsExactly(id(3));
    }

    @Test
    void anInvitationForAnotherNameOrWithoutTheSecretIsIgnored() {
        for (Application application :
                List.of(outdated("other", SECRET), outdated("n3", Optional.of("another secret")))) {
            JoinWorld cluster = running(3);
            cluster.kill(id(3));
            assertThat(cluster.stillWaiting(cluster.apply(application))).contains("no running member responds");
        }
    }

    private static Application outdated(String name, Optional<String> secret) {
        return new Application(
                name,
                List.of(EngineWorld.url(3)),
                Optional.empty(),
                List.of(EngineWorld.url(8)),
                true,
                true,
                false,
                secret.map(JoinSecret::new),
                EMPTY);
    }

    @Test
    void anOrdinaryFirstStartDoesNotSuggestForcingANewCluster() {
        JoinWorld cluster = new JoinWorld(3, 0, JoinWorld.policy(SECRET, false));
        assertThat(cluster.stillWaiting(cluster.founder(1, EMPTY))).doesNotContain("--force-new-cluster");
        assertThat(cluster.stillWaiting(cluster.joiner(4, SECRET, true, EMPTY))).doesNotContain("--force-new-cluster");
    }

    @Test
    void malformedRequestsAreRefused() {
        JoinWorld cluster = running(3);
        Host waiting = cluster.apply(cluster.founderApplication(3, EMPTY), EngineWorld.url(8));
        for (byte[] request : List.of(new byte[] {66, 1, 2}, new byte[] {99}, new byte[20_000])) {
            for (int target : List.of(1, 8)) {
                CompletableFuture<Bytes> response = waiting.peers()
                        .channel(MembersProtocol.MEMBERS_CHANNEL)
                        .call(new PeerTarget.Address(EngineWorld.url(target)), Bytes.wrap(request), PROMOTION)
                        .toCompletableFuture();
                cluster.world.run(Duration.ofSeconds(1));
                assertThat(response).isCompletedExceptionally();
            }
        }
    }

    private static List<AlarmMember> alarm(JoinWorld cluster, AlarmRequest.AlarmAction action) {
        AlarmRequest request = AlarmRequest.newBuilder()
                .setAction(action)
                .setMemberID(3)
                .setAlarm(AlarmType.CORRUPT)
                .build();
        return cluster.world
                .call(cluster.world.node(1).service(Maintenance.class)::alarm, request)
                .getAlarmsList();
    }

    private static void assertRefused(JoinWorld cluster, Host process, String text) {
        int members = cluster.membership().members().size();
        assertThat(cluster.await(process))
                .isInstanceOfSatisfying(
                        Decision.Refused.class,
                        refused -> assertThat(refused.message()).contains(text));
        assertThat(cluster.membership().members()).hasSize(members);
    }
}
