package io.kvorum.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Member 1 commits the removal of member 5 with entry 3, and loses its leadership before any other member knows of the commit. */
final class RemovedCandidateTest {
    private final ScriptedCluster cluster = new ScriptedCluster();

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aCandidateThatLearnsOfItsRemovalGivesUp(boolean preVote) {
        if (!preVote) {
            cluster.run("no-pre-vote");
        }
        cluster.runAll("cluster 1 2 3 4 5", "settle", "tick 1 5", "settle", "remove 1 5");
        for (int i = 0; i < 50 && !cluster.statusOf(1).contains("commit=3"); i++) {
            cluster.run("step 1");
        }
        cluster.runAll("isolate 1", "settle", "crash 1", "crash 2", "crash 3", "crash 4", "settle", "heal");
        for (int i = 0; i < 20 && !cluster.statusOf(5).contains("CANDIDATE"); i++) {
            cluster.run("tick 5");
        }
        assertThat(cluster.statusOf(5)).contains("CANDIDATE", "last=3 commit=2");

        cluster.run("settle");

        assertThat(cluster.statusOf(5)).contains("FOLLOWER", "last=3 commit=3");
    }
}
