package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.api.Kv;
import io.kvorum.api.Lease;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.kvorumpb.MemberProgress;
import io.kvorum.engine.config.EngineConfig;
import io.kvorum.engine.config.Limits;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.tck.FixedPeerContext;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.network.SimulatedPeerTransportFactory;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Member 3 runs a release without large revisions, and clients use member 1. */
@Tag("slow")
final class OlderPeersTest {
    private static final int LIMIT = 4 << 20;

    /** An older member needs twice its limit to delete them, and three quarters of it to keep them attached to a lease. */
    private static final int KEYS = 20_000;

    private static final long LEASE = 7;
    private static final String REFUSED = "more memory than member 3 allows, which runs an older release";
    private static final String FULL = "until member 3 is upgraded";

    private final EngineWorld world = EngineWorld.of(3, OlderPeersTest::withLimit);

    private static EngineConfig withLimit(EngineConfig config) {
        return new EngineConfig(
                config.member(),
                config.timing(),
                new Limits(1 << 20, 128, Limits.NO_QUOTA, 0, LIMIT),
                config.compaction(),
                config.reconfiguration(),
                config.authentication(),
                config.upkeep());
    }

    @Test
    void aLargeDeletionIsRefusedUntilTheMemberIsUpgraded() {
        SimulatedRuntime older = rollBack(3);
        put(0, KEYS, 0);
        TxnRequest.Builder nested = TxnRequest.newBuilder();
        nested.addFailureBuilder().getRequestTxnBuilder().addSuccessBuilder().setRequestDeleteRange(range(0, KEYS));

        assertThatThrownBy(() -> delete(0, KEYS)).hasMessageContaining(REFUSED);
        assertThatThrownBy(() -> world.call(kv()::txn, nested.build())).hasMessageContaining(REFUSED);
        assertThat(delete(0, 1_000)).isEqualTo(1_000);

        upgrade(3, older);
        assertThat(delete(0, KEYS)).isEqualTo(KEYS - 1_000);
    }

    @Test
    void theAdviceOfTheErrorEmptiesTheStore() {
        rollBack(3);
        put(0, KEYS, 0);

        assertThatThrownBy(() -> delete(0, KEYS)).satisfies(refusal -> {
            int step = Integer.parseInt(refusal.getMessage().replaceAll(".*fewer than (\\d+) keys.*", "$1")) - 1;
            for (int first = 0; first < KEYS; first += step) {
                delete(first, first + step);
                compact();
            }
        });

        assertThat(count()).isZero();
        put(0, KEYS, 0);
    }

    @Test
    void anOlderMemberThatIsDownStillCounts() {
        put(0, KEYS, 0);
        rollBack(3).crash();
        world.run(Duration.ofMinutes(1));

        assertThatThrownBy(() -> delete(0, KEYS)).hasMessageContaining(REFUSED);
    }

    @Test
    void aMemberThatHasJustStartedWaitsForTheReports() {
        put(0, KEYS, 0);
        rollBack(3);
        restartAndAwaitKeys(2);

        assertThatThrownBy(() -> world.call(world.node(2).service(Kv.class)::deleteRange, range(0, KEYS)))
                .hasMessageContaining(REFUSED);
    }

    @Test
    void aMemberThatHasNeverReportedOnlyDelaysADeletion() {
        put(0, KEYS, 0);
        world.node(3).runtime().crash();
        restartAndAwaitKeys(2);

        assertThat(world.call(world.node(2).service(Kv.class)::deleteRange, range(0, KEYS))
                        .deleted())
                .isEqualTo(KEYS);
    }

    @Test
    void aNewMemberThatHasAppliedNothingIsNotTakenForAnOlderOne() {
        put(0, KEYS, 0);
        reportWithoutAppliedIndex(new MemberId(world.addLearner()), EngineWorld.url(9));

        assertThat(delete(0, KEYS)).isEqualTo(KEYS);
    }

    @Test
    void deletedKeysCountAsTheyDoInTheOlderRelease() {
        rollBack(3);

        assertThatThrownBy(() -> {
                    for (int first = 0; first < 5 * KEYS; first += 1_000) {
                        put(first, first + 1_000, 0);
                        delete(first, first + 1_000);
                    }
                })
                .hasMessageContaining(FULL);

        compact();
        put(0, 1_000, 0);
    }

    @Test
    void aLeaseGrowsOnlyAsFarAsTheOlderMemberCanExpireIt() {
        rollBack(3);
        grant(60);

        assertThatThrownBy(() -> put(0, KEYS, LEASE)).hasMessageContaining(FULL);

        world.run(Duration.ofSeconds(62));
        assertThat(count()).isZero();
    }

    @Test
    void aLeaseThatIsAlreadyTooLargeEndsAfterTheUpgrade() {
        grant(60);
        put(0, KEYS, LEASE);
        SimulatedRuntime older = rollBack(3);

        assertThatThrownBy(() -> world.call(
                        world.node(1).service(Lease.class)::revoke,
                        LeaseRevokeRequest.newBuilder().setID(LEASE).build()))
                .hasMessageContaining(REFUSED);
        world.run(Duration.ofMinutes(2));
        assertThat(count()).isEqualTo(KEYS);

        upgrade(3, older);
        world.run(Duration.ofSeconds(10));
        assertThat(count()).isZero();
    }

    private SimulatedRuntime rollBack(long id) {
        world.node(id).runtime().crash();
        return reportWithoutAppliedIndex(new MemberId(id), EngineWorld.url(id));
    }

    private void upgrade(long id, SimulatedRuntime older) {
        older.crash();
        world.restart(id, OlderPeersTest::withLimit, List.of());
        world.run(Duration.ofSeconds(3));
    }

    /** Starts a process that sends only the reports of the older release. */
    private SimulatedRuntime reportWithoutAppliedIndex(MemberId id, String url) {
        SimulatedRuntime runtime = new SimulatedRuntime(world.simulation, "older", Path.of("older"));
        PeerTransport peers = new SimulatedPeerTransportFactory(world.network)
                .create(
                        Config.defaults(List.of()),
                        new FixedPeerContext(runtime, id, EngineWorld.CLUSTER_ID, "shared", List.of(url)));
        PeerChannel channel = peers.channel("progress");
        peers.setPeers(world.log.membership.toReach(id, world.log.membership));
        peers.start();
        report(runtime, runtime.lane("progress", 4), channel);
        world.run(Duration.ofSeconds(3));
        return runtime;
    }

    private static void report(SimulatedRuntime runtime, Lane lane, PeerChannel channel) {
        Bytes report = Bytes.wrap(
                MemberProgress.newBuilder().setStateMemoryBytes(LIMIT).build().toByteArray());
        runtime.schedule(lane, Duration.ofSeconds(1), () -> {
            channel.send(new MemberId(1), PeerChannel.Urgency.URGENT, report);
            channel.send(new MemberId(2), PeerChannel.Urgency.URGENT, report);
            report(runtime, lane, channel);
        });
    }

    private void restartAndAwaitKeys(long id) {
        world.makeDurable(id);
        Kv restarted = world.restart(id, OlderPeersTest::withLimit, List.of()).service(Kv.class);
        assertThat(world.call(restarted::range, counting()).count()).isEqualTo(KEYS);
    }

    private Kv kv() {
        return world.node(1).service(Kv.class);
    }

    private void grant(int seconds) {
        world.call(
                world.node(1).service(Lease.class)::grant,
                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(seconds).build());
    }

    private void put(int from, int to, long lease) {
        for (int first = from; first < to; first += 125) {
            TxnRequest.Builder puts = TxnRequest.newBuilder();
            for (int key = first; key < first + 125; key++) {
                puts.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(range(key, key).getKey())
                        .setLease(lease);
            }
            world.call(kv()::txn, puts.build());
            world.run(Duration.ofMillis(20));
        }
    }

    private long delete(int from, int to) {
        return world.call(kv()::deleteRange, range(from, to)).deleted();
    }

    private void compact() {
        world.call(
                kv()::compact,
                CompactionRequest.newBuilder()
                        .setRevision(
                                world.call(kv()::range, counting()).header().revision())
                        .setPhysical(true)
                        .build());
        world.run(Duration.ofSeconds(1));
    }

    private long count() {
        return world.call(kv()::range, counting()).count();
    }

    private static RangeRequest counting() {
        return RangeRequest.newBuilder()
                .setKey(EngineWorld.bytes("1"))
                .setRangeEnd(EngineWorld.bytes("2"))
                .setCountOnly(true)
                .build();
    }

    private static DeleteRangeRequest range(int from, int to) {
        return DeleteRangeRequest.newBuilder()
                .setKey(EngineWorld.bytes(Integer.toString(1_000_000 + from)))
                .setRangeEnd(EngineWorld.bytes(Integer.toString(1_000_000 + to)))
                .build();
    }
}
