package io.kvorum.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member 1 leads, and removes itself with entry 3. It exits when it applies that, so member 2 must know of the commit first. */
final class LastTwoVotersTest {
    private final ScriptedCluster cluster = new ScriptedCluster();

    @BeforeEach
    void commitTheRemovalAtTheLeaderOnly() {
        cluster.runAll("cluster 1 2", "settle", "tick 1 5", "settle", "remove 1 1");
        for (int i = 0; i < 20 && !cluster.statusOf(1).contains("commit=3"); i++) {
            cluster.run("step 1");
        }
        cluster.runAll("slow-disk 1", "isolate 2", "settle");
        assertThat(cluster.statusOf(1)).contains("commit=3 applied=2");
        assertThat(cluster.statusOf(2)).contains("commit=2");
    }

    @Test
    void aNewLeaderThatDoesNotKnowOfTheCommitIsNoReasonToExit() {
        cluster.runAll("tick 1 10", "settle", "heal", "tick 2 6", "settle", "fast-disks");

        assertThatMemberOneOutlastsTheElection();
    }

    @Test
    void aRestartIsNoReasonToExit() {
        cluster.runAll("fast-disks", "settle", "crash 1", "settle", "heal", "tick 2 6");

        assertThatMemberOneOutlastsTheElection();
    }

    private void assertThatMemberOneOutlastsTheElection() {
        for (int i = 0; i < 40 && cluster.statusOf(2).contains("commit=2"); i++) {
            assertThat(cluster.statusOf(1)).contains("applied=2");
            cluster.run("step 1");
        }
        cluster.run("settle");
        assertThat(cluster.statusOf(2)).contains("LEADER", "commit=4");
    }
}
