package io.kvorum.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.tck.cluster.ClusterMember;
import io.kvorum.tck.cluster.ConsensusCluster;
import io.kvorum.tck.sim.disk.CrashLoss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Two processes run as the same member, as an old and a new pod may. */
@Tag("slow")
final class FencingTest {
    private record Twins(
            SimulatedConnections connections, ConsensusCluster cluster, ClusterMember older, ClusterMember newer) {
        static Twins start(long seed) {
            SimulatedFactory factory = new SimulatedFactory(new SimulatedConnections(seed));
            ConsensusCluster cluster = new ConsensusCluster(seed, factory, factory.config(Map.of()));
            Bootstrap founder = cluster.prepare(1);
            ClusterMember older = cluster.member(1);
            older.start(founder);
            // Random numbers are seeded by member and number of the start, and must differ between the two
            older.crash(CrashLoss.NOTHING);
            older.start(founder);
            cluster.await(older::leads, "for a leader");
            ClusterMember newer = cluster.newMember(1);
            newer.start(founder);
            return new Twins(factory.connections(), cluster, older, newer);
        }
    }

    @Test
    void theOlderProcessStops() {
        Twins twins = Twins.start(1);
        List<String> reasons = new ArrayList<>();
        twins.older().runtime().onHalt(halt -> reasons.add(halt.reason()));
        twins.cluster().await(() -> !twins.older().alive() && twins.newer().leads(), "for the newer one to take over");
        assertThat(reasons).singleElement().asString().contains("a newer process has started as member");
    }

    /** Such as another plug-in's, written before the interface had tokens. */
    @Test
    void aJournalWithoutTokensStillWorks() {
        SimulatedFactory factory = new SimulatedFactory(new SimulatedConnections(1));
        factory.connections().omitTokens();
        ConsensusCluster cluster = new ConsensusCluster(1, factory, factory.earlyRelease());
        cluster.found(3);
        ClusterMember first = cluster.awaitLeader();
        first.stop();
        ClusterMember second = cluster.awaitLeaderOtherThan(first);
        for (int i = 1; i <= 200; i++) {
            second.propose("command " + i);
            cluster.awaitCommands(i, second);
        }
        cluster.runFor(Duration.ofSeconds(20));
        assertThat(factory.connections().database().head().first())
                .as("released")
                .isGreaterThan(100);
        first.restart();
        cluster.awaitCommands(200, first);
        assertThat(factory.connections().database().head().token()).isZero();
    }

    @Test
    void theyAgreeWhileBothRun() {
        for (int seed = 1; seed <= 10; seed++) {
            Twins twins = Twins.start(seed);
            twins.connections().database().loseRegistrations();
            Random random = new Random(seed);
            // Slow requests overlap, so that both campaign from the same head and then append at the same index
            twins.connections().set(SimulatedConnections.Trouble.SLOW, true);
            for (int round = 0; round < 200; round++) {
                twins.older().propose("older " + round);
                twins.newer().propose("newer " + round);
                twins.cluster().runFor(Duration.ofMillis(random.nextInt(15_000)));
                if (round % 3 == 0) {
                    twins.connections().set(SimulatedConnections.Trouble.AWAY, true);
                    twins.cluster().runFor(Duration.ofSeconds(8));
                    twins.connections().set(SimulatedConnections.Trouble.AWAY, false);
                }
            }
            assertThat(twins.cluster().history().violations())
                    .as("seed %d", seed)
                    .isEmpty();
            assertThat(twins.older().alive() && twins.newer().alive()).isTrue();
            assertThat(twins.newer().consensus().status().term())
                    .as("elections")
                    .isGreaterThan(5);
        }
    }
}
