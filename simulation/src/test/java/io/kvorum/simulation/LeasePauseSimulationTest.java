package io.kvorum.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.KeepAliveStream;
import io.kvorum.api.Lease;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveResponse;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.kvorum.simulation.node.SimulatedNode;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A lease of 10 s while members with the real Raft are paused or suspended. Times are virtual. */
@Tag("slow")
final class LeasePauseSimulationTest {
    private static final long LEASE = 1;
    private static final long TTL = 10;

    private final ThreeMembers cluster = new ThreeMembers(1, DefaultParts.raft());

    LeasePauseSimulationTest() {
        cluster.call(0, LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(TTL).build());
    }

    @ParameterizedTest(name = "members: {0}, suspended: {1}")
    @CsvSource({"3, false", "3, true", "1, false", "1, true"})
    void theLeaseSurvivesAPauseOfTheLeaderOrOfAllMembersAndExpiresLater(int members, boolean suspended) {
        run(3_000);
        pause(cluster.nodes.subList(0, members), members == 1 ? 8_000 : 15_000, suspended);
        run(2_000);

        CompletableFuture<Long> renewal = renew(0);
        run(9_900);
        assertThat(renewal).isCompletedWithValue(TTL);
        assertThat(exists()).isTrue();
        run(1_000);
        assertThat(exists()).isFalse();
    }

    @Test
    void aLeaderWithoutAQuorumDoesNotExpireTheLease() {
        run(9_100);
        pause(cluster.nodes.subList(1, 3), 15_000, false);
        run(4_000);
        assertThat(exists()).isTrue();
    }

    /** Its monotonic clock says that the quorum has just confirmed it. The new leader would never hear of the renewal. */
    @Test
    void aLeaderThatWasReplacedWhileSuspendedConfirmsNoRenewal() {
        SimulatedNode old = cluster.nodes.get(0);
        for (SimulatedNode other : cluster.nodes.subList(1, 3)) {
            cluster.network.cut(old.id(), other.id());
            cluster.network.cut(other.id(), old.id());
        }
        pause(List.of(old), 8_000, true);

        CompletableFuture<Long> renewal = renew(0);
        run(10_000);
        assertThat(renewal).isCompletedExceptionally();
    }

    @ParameterizedTest(name = "running for {0} ms")
    @ValueSource(ints = {5, 300, 600, 2_000})
    void anUnrenewedLeaseExpiresAlthoughAllMembersArePausedAgainAndAgain(int runningMillis) {
        for (int i = 0; i < 25; i++) {
            pause(cluster.nodes, 3_000, false);
            run(runningMillis);
        }
        assertThat(exists()).isFalse();
    }

    /** A suspended machine's monotonic clock stands still, and its wall clock jumps when it wakes. */
    private void pause(List<SimulatedNode> nodes, long millis, boolean suspended) {
        for (SimulatedNode node : nodes) {
            node.runtime().pause();
            node.setClockRate(suspended ? 1e-6 : 1);
        }
        run(millis);
        for (SimulatedNode node : nodes) {
            node.setClockRate(1);
            node.setWallSkew(Duration.ofMillis(suspended ? millis : 0));
            node.runtime().resume();
        }
    }

    private void run(long millis) {
        cluster.simulation.runFor(Duration.ofMillis(millis));
    }

    private boolean exists() {
        LeaseTimeToLiveResponse response =
                cluster.call(1, LeaseTimeToLiveRequest.newBuilder().setID(LEASE).build());
        return response.getTTL() >= 0;
    }

    private CompletableFuture<Long> renew(int node) {
        Renewal renewal = new Renewal(new CompletableFuture<>());
        KeepAliveStream stream = cluster.nodes
                .get(node)
                .services()
                .find(Lease.class)
                .orElseThrow()
                .keepAlive(RequestContext.background(Runnable::run), renewal);
        stream.request(LeaseKeepAliveRequest.newBuilder().setID(LEASE).build());
        stream.halfClose();
        return renewal.ttl();
    }

    private record Renewal(CompletableFuture<Long> ttl) implements Sink<LeaseKeepAliveResponse> {
        @Override
        public boolean offer(LeaseKeepAliveResponse response) {
            ttl.complete(response.getTTL());
            return true;
        }

        @Override
        public boolean isReady() {
            return true;
        }

        @Override
        public void onReady(Runnable signal) {}

        @Override
        public void complete() {}

        @Override
        public void fail(KvorumException failure) {
            ttl.completeExceptionally(failure);
        }
    }
}
