package io.kvorum.journal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.consensus.Bootstrap;
import io.kvorum.tck.cluster.ClusterMember;
import io.kvorum.tck.cluster.ConsensusCluster;
import io.kvorum.tck.sim.disk.CrashLoss;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The database fails over to an asynchronous standby that lacks acknowledged entries. */
final class LostEntriesTest {
    private static final String MISSING = "the journal is missing entries that this member has applied";

    private final SimulatedFactory factory = new SimulatedFactory(new SimulatedConnections(1));
    private final SimulatedDatabase database = factory.connections().database();
    private final ConsensusCluster cluster = new ConsensusCluster(1, factory, factory.config(Map.of()));
    private int commands;

    private void write(ClusterMember member, int count) {
        for (int i = 0; i < count; i++) {
            long before = member.machine().commandCount();
            member.propose("command " + commands++);
            cluster.await(() -> member.machine().commandCount() > before, "for the command");
        }
    }

    private static List<String> haltsOf(ClusterMember member) {
        List<String> reasons = new ArrayList<>();
        member.runtime().onHalt(halt -> reasons.add(halt.reason()));
        return reasons;
    }

    @Test
    void anIdleLeaderStops() {
        cluster.found(1);
        ClusterMember member = cluster.awaitLeader();
        database.disconnectStandby(false);
        write(member, 2);
        List<String> reasons = haltsOf(member);
        database.promoteStandby();
        cluster.await(() -> !member.alive(), "for the member to stop");
        assertThat(reasons).singleElement().asString().contains(MISSING);
    }

    /** Member 1 alone applies five entries, which the failover loses. Member 2 then writes others, with the same epoch numbers. */
    private ClusterMember diverge(int written, Runnable disconnect) {
        Bootstrap founders = cluster.prepare(2);
        ClusterMember first = cluster.member(1);
        ClusterMember second = cluster.member(2);
        factory.connections().setUnreachable(cluster.network()::isIsolated);
        first.start(founders);
        cluster.await(first::leads, "for a leader");
        first.stop();
        database.disconnectStandby(false);
        first.restart();
        cluster.await(first::leads, "for a leader");
        write(first, 5);
        disconnect.run();
        database.promoteStandby();
        second.start(founders);
        cluster.await(second::leads, "for another leader");
        write(second, written);
        assertThat(second.machine().applied().term())
                .isEqualTo(first.machine().applied().term());
        return first;
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5, 10})
    void aMemberWithAnotherHistoryDoesNotStart(int written) {
        ClusterMember first = diverge(written, () -> {
            cluster.runFor(Duration.ofSeconds(15)); // until its state is on disk
            cluster.member(1).stop();
        });
        assertThatThrownBy(first::restart)
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining(MISSING)
                .hasMessageContaining("move this member's data directory away");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5, 10})
    void aMemberWithAnotherHistoryStopsWhenItReconnects(int written) {
        ClusterMember first = diverge(
                written, () -> cluster.network().isolate(cluster.member(1).id()));
        List<String> reasons = haltsOf(first);
        cluster.network().heal();
        cluster.await(() -> !first.alive(), "for the member to stop");
        assertThat(reasons).singleElement().asString().contains(MISSING);
        assertThat(first.machine().commandCount()).isEqualTo(5);
    }

    @Test
    void aRestartNeedsConsentForEachLoss() {
        cluster.found(1);
        ClusterMember member = cluster.awaitLeader();
        String first = loseAndReadId(member);
        assertThatThrownBy(member::restart).as("a second restart").hasMessageContaining(first);

        factory.connections().acceptLoss(first);
        member.restart();
        cluster.await(member::leads, "for a leader");

        String second = loseAndReadId(member);
        assertThat(second).as("the first id is still set").isNotEqualTo(first);
    }

    /** The state machine has nothing on disk, so only the saved position shows the loss. */
    private String loseAndReadId(ClusterMember member) {
        database.disconnectStandby(false);
        write(member, 3);
        member.crash(CrashLoss.ALL_UNSYNCED);
        database.promoteStandby();
        Throwable refusal = catchThrowable(member::restart);
        assertThat(refusal).isInstanceOf(ComponentException.class).hasMessageContaining(MISSING);
        assertThat(member.machine().applied().index()).isZero();
        return String.valueOf(refusal.getMessage()).replaceFirst(".*--consensus-journal-accept-data-loss=", "");
    }
}
