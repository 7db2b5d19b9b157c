package io.kvorum.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.engine.config.Upkeep;
import io.kvorum.raft.RaftPlugin;
import io.kvorum.simulation.node.Parts;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.disk.CrashLoss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Mass expiry with the real engine and Raft, in virtual time. {@code -Dkvorum.leases.count=100000} runs it at full size, with a heap of
 * 2 GiB.
 */
@Tag("slow")
final class MassExpirySimulationTest {
    private static final int COUNT = Integer.getInteger("kvorum.leases.count", 4_000);
    private static final int BATCH = 1_000;
    private static final int STREAMS = 3;

    private final ThreeMembers cluster = new ThreeMembers(
            Long.getLong("kvorum.leases.seed", 1),
            Parts.of(new RaftPlugin().consensusFactories().get(0), Map.of()),
            node -> node.setUpkeep(Upkeep.DEFAULT));
    private final Simulation simulation = cluster.simulation;
    private final List<SimulatedNode> nodes = cluster.nodes;
    private long nextLease = 1;

    @ParameterizedTest(name = "syncs of {0} ms")
    @CsvSource({"1, 20000, 20", "40, 5000, 100"})
    void r133_leasesExpireInTheirOwnRevisionsWhilePutsStayFast(int syncMillis, int perSecond, int putMillis) {
        grant("due", COUNT, 3);
        long revision = range("due").getHeader().getRevision();
        long term = cluster.term();
        nodes.forEach(node -> node.setSyncTime(Duration.ofMillis(syncMillis)));

        int puts = 0;
        long end = simulation.nanoseconds()
                + Duration.ofMillis(4_500 + 1_000L * COUNT / perSecond).toNanos();
        for (; simulation.nanoseconds() < end; puts++) {
            long sent = simulation.nanoseconds();
            cluster.call(puts % 3, ThreeMembers.put(1));
            assertThat(Duration.ofNanos(simulation.nanoseconds() - sent)).isLessThan(Duration.ofMillis(putMillis));
            simulation.runFor(Duration.ofMillis(20));
        }

        assertThat(range("due").getCount()).isZero();
        assertThat(range("due").getHeader().getRevision()).isEqualTo(revision + COUNT + puts);
        assertThat(cluster.term()).isEqualTo(term);
    }

    @Test
    void r133_aSlowFollowerNeverFallsSoFarBehindThatItRejectsWrites() {
        grant("due", 2 * COUNT, 3);
        nodes.get(1).runtime().setLaneDelay("apply", Duration.ofMillis(400));

        long lagMax = 0;
        for (int i = 0; i < 400 + COUNT / 10; i++) {
            simulation.runFor(Duration.ofMillis(10));
            lagMax = Math.max(lagMax, revoked(0) - revoked(1));
        }

        assertThat(lagMax).isBetween(1_000L, 4_000L);
        assertThat(revoked(1)).isEqualTo(2L * COUNT);
    }

    /** One stream can renew only 1,500 leases per TTL here if it forwards one renewal at a time. */
    @Test
    void r132_noRenewedLeaseIsLostThroughALeaderChangeAndARestartBesideMassExpiries() {
        List<Long> renewed = grant("renewed", COUNT, 6 + COUNT / 20_000);
        for (SimulatedNode from : nodes) {
            nodes.forEach(to -> cluster.network.setLatency(from.id(), to.id(), Duration.ofMillis(2)));
        }
        int perStream = COUNT / STREAMS + 1;
        for (int i = 0; i < STREAMS; i++) {
            List<Long> leases = renewed.subList(i * perStream, Math.min(COUNT, (i + 1) * perStream));
            new RenewingClient(simulation, nodes.get(i), leases, Duration.ofSeconds(3));
        }

        grant("first", COUNT, 5);
        assertThat(simulation.runUntil(() -> revoked(0) > COUNT / 4, Duration.ofSeconds(10)))
                .isTrue();
        nodes.get(0).crash(CrashLoss.NOTHING);
        simulation.runFor(Duration.ofSeconds(2));
        nodes.get(0).start();
        simulation.runFor(Duration.ofSeconds(7));
        assertThat(range("first").getCount())
                .as("abandoned leases left for the restart")
                .isPositive();

        nodes.forEach(node -> node.crash(CrashLoss.NOTHING));
        nodes.forEach(SimulatedNode::start);
        assertThat(simulation.runUntil(() -> nodes.stream().allMatch(SimulatedNode::isServing), Duration.ofSeconds(10)))
                .isTrue();
        grant("second", COUNT, 5);
        simulation.runFor(Duration.ofMillis(6_000 + COUNT / 10));
        assertThat(range("second").getCount()).isZero();
        for (int seconds = 0; range("first").getCount() > 0; seconds++) {
            assertThat(seconds).isLessThan(160);
            simulation.runFor(Duration.ofSeconds(1));
        }

        assertThat(range("renewed").getCount()).isEqualTo(COUNT);
    }

    private long revoked(int node) {
        return nodes.get(node).runtime().metrics().count("etcd_debugging_lease_revoked_total");
    }

    /** Grants leases with one key each under the prefix. */
    private List<Long> grant(String prefix, int count, long ttlSeconds) {
        List<Long> leases =
                LongStream.range(nextLease, nextLease + count).boxed().toList();
        nextLease += count;
        for (int first = 0; first < count; first += BATCH) {
            List<Long> batch = leases.subList(first, Math.min(count, first + BATCH));
            List<Message> grants = new ArrayList<>();
            List<Message> puts = new ArrayList<>();
            TxnRequest.Builder txn = TxnRequest.newBuilder();
            for (long lease : batch) {
                grants.add(LeaseGrantRequest.newBuilder()
                        .setID(lease)
                        .setTTL(ttlSeconds)
                        .build());
                txn.addSuccess(RequestOp.newBuilder()
                        .setRequestPut(PutRequest.newBuilder()
                                .setKey(ByteString.copyFromUtf8(prefix + "/" + lease))
                                .setLease(lease)));
                if (txn.getSuccessCount() == 100 || grants.size() == batch.size()) {
                    puts.add(txn.build());
                    txn.clear();
                }
            }
            callAll(grants);
            callAll(puts);
        }
        return leases;
    }

    private void callAll(List<Message> requests) {
        int leader = cluster.leader();
        CompletableFuture<Void> all = CompletableFuture.allOf(
                requests.stream().map(request -> cluster.send(leader, request)).toArray(CompletableFuture<?>[]::new));
        assertThat(simulation.runUntil(all::isDone, Duration.ofSeconds(10))).isTrue();
        all.join();
    }

    private RangeResponse range(String prefix) {
        RangeAnswer answer = cluster.call(
                0,
                RangeRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(prefix + "/"))
                        .setRangeEnd(ByteString.copyFromUtf8(prefix + "0"))
                        .setCountOnly(true)
                        .build());
        return answer.toMessage();
    }
}
