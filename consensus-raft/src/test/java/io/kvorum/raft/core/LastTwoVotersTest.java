package io.kvorum.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Member 1 leads, and removes itself with entry 3. It exits when it applies that, so member 2 must know of the commit first. */
final class LastTwoVotersTest {
    private final ScriptedCluster cluster = new ScriptedCluster();

    @BeforeEach
    void commitTheRemovalAtTheLeaderOnly() {
        run("cluster 1 2", "settle", "tick 1 5", "settle", "remove 1 1");
        for (int i = 0; i < 20 && !status(1).contains("commit=3"); i++) {
            run("step 1");
        }
        run("slow-disk 1", "isolate 2", "settle");
        assertThat(status(1)).contains("commit=3 applied=2");
        assertThat(status(2)).contains("commit=2");
    }

    @Test
    void aNewLeaderThatDoesNotKnowOfTheCommitIsNoReasonToExit() {
        run("tick 1 10", "settle", "heal", "tick 2 6", "settle", "fast-disks");

        assertThatMemberOneOutlastsTheElection();
    }

    @Test
    void aRestartIsNoReasonToExit() {
        run("fast-disks", "settle", "crash 1", "settle", "heal", "tick 2 6");

        assertThatMemberOneOutlastsTheElection();
    }

    private void assertThatMemberOneOutlastsTheElection() {
        for (int i = 0; i < 40 && status(2).contains("commit=2"); i++) {
            assertThat(status(1)).contains("applied=2");
            run("step 1");
        }
        run("settle");
        assertThat(status(2)).contains("LEADER", "commit=4");
    }

    private void run(String... commands) {
        Stream.of(commands).forEach(cluster::run);
    }

    private String status(int member) {
        List<String> lines = cluster.run("status").lines().toList();
        return lines.get(member - 1);
    }
}
