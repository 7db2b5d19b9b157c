package io.kvorum.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.benchmarks.compare.FirstMinutes.Scenario;
import io.kvorum.benchmarks.result.Comparison;
import io.kvorum.benchmarks.result.Figure;
import io.kvorum.benchmarks.result.Rounds;
import io.kvorum.benchmarks.result.Trial;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class TrialTest {
    @TempDir
    private Path directory;

    private Comparison run(Trial trial, int members) throws Exception {
        ServerCommand fake = new ServerCommand("fake", members, FakeMember.command(), directory);
        Comparison comparison = Rounds.ofTrials(List.of(trial), List.of(fake), 1, new PrintWriter(new StringWriter()));
        try (var left = Files.list(directory)) {
            assertThat(left).as("directories of ended servers").isEmpty();
        }
        return comparison;
    }

    @Test
    void aColdStartTellsOfTheStartAndOfTheFirstPuts() throws Exception {
        Comparison comparison = run(new ColdStart("cold", 100, 2_000, 0), 1);
        for (Figure figure : List.of(Figure.FIRST_PUT, Figure.FIRST_PUT_CPU, Figure.IDLE, Figure.RATE, Figure.P99)) {
            assertThat(comparison.figure("cold", "fake", figure))
                    .as(figure.title())
                    .isPresent();
            assertThat(comparison.figure("cold", "fake", figure).getAsDouble()).isPositive();
        }
        assertThat(comparison.figure("cold", "fake", Figure.FAILURES)).hasValue(0);
    }

    @Test
    @Tag("deep")
    void clientsGoOnWhileEveryMemberIsRestarted() throws Exception {
        Comparison comparison = run(new RollingRestart(0.1, 0), 3);
        double restart =
                comparison.figure("rolling-restart", "fake", Figure.RESTART).getAsDouble();
        // Two members answer at any time.
        assertThat(comparison
                        .figure("rolling-restart", "fake", Figure.LONGEST_GAP)
                        .getAsDouble())
                .isPositive()
                .isLessThan(3 * restart * 1e3);
    }

    @Test
    void workOnAFullStoreIsToldWithWhatPutsNotice() throws Exception {
        Comparison snapshot = run(new FullStore(FullStore.Work.SNAPSHOT, 1, 0.1), 1);
        assertThat(snapshot.figure("snapshot", "fake", Figure.STREAMED)).isPresent();
        assertThat(snapshot.figure("snapshot", "fake", Figure.RATE_KEPT)).isPresent();
        Comparison defragmentation = run(new FullStore(FullStore.Work.DEFRAGMENTATION, 1, 0.1), 1);
        assertThat(defragmentation.figure("defrag", "fake", Figure.TAKEN)).isPresent();
        assertThat(defragmentation.figure("defrag, before", "fake", Figure.P99)).isPresent();
    }

    @Test
    @Tag("deep")
    void aStoreIsMeasuredAtEachSize() throws Exception {
        Comparison comparison = run(new GrowingStore(List.of(1_000L, 3_000L), 0.1), 1);
        for (String keys : List.of(", 1,000 keys", ", 3,000 keys")) {
            for (String load : List.of("fill", "put1", "put1000", "get1000", "range10000")) {
                assertThat(comparison.figure(load + keys, "fake", Figure.FAILURES))
                        .as(load + keys)
                        .hasValue(0);
            }
            for (Figure figure : List.of(Figure.RESIDENT, Figure.RESTART, Figure.RECOVERY)) {
                assertThat(comparison.figure("member" + keys, "fake", figure).getAsDouble())
                        .as(figure.title())
                        .isPositive();
            }
            assertThat(comparison.figure("member" + keys, "fake", Figure.DISK)).isPresent();
        }
        assertThat(comparison.figure("scattered, 3,000 keys", "fake", Figure.FAILURES))
                .hasValue(0);
        assertThat(comparison
                        .figure("scattered, 3,000 keys", "fake", Figure.RECOVERY)
                        .getAsDouble())
                .isPositive();
        double small =
                comparison.figure("put1000, 1,000 keys", "fake", Figure.RATE).getAsDouble();
        double large =
                comparison.figure("put1000, 3,000 keys", "fake", Figure.RATE).getAsDouble();
        assertThat(comparison.figure("put1000, 3,000 keys", "fake", Figure.RATE_GROWN))
                .hasValue(large / small);
    }

    @Test
    void aHashIsTimed() throws Exception {
        assertThat(run(new KeyHash(100), 1).figure("hashkv", "fake", Figure.TAKEN))
                .isPresent();
    }

    @Test
    void aYoungServerHasARowForEachLoad() throws Exception {
        Comparison comparison =
                run(new YoungServer(SteadyWorkload.all(100, 0, false).subList(0, 2), 0.2), 1);
        for (String row : List.of("young, put1", "young, put300")) {
            assertThat(comparison.figure(row, "fake", Figure.RATE)).isPresent();
            assertThat(comparison.figure(row, "fake", Figure.FAILURES)).hasValue(0);
        }
    }

    @Test
    @Tag("deep")
    void theFirstMinutesHaveAFigureForEachOfTheirGoals() throws Exception {
        // The fake member supports neither watches nor TLS.
        List<Scenario> scenarios =
                List.copyOf(EnumSet.complementOf(EnumSet.of(Scenario.WATCHES, Scenario.CLUSTER_TLS)));
        Comparison comparison = run(new FirstMinutes(new LoadGenerator.BuiltIn(100, 0.001), scenarios), 1);
        for (Figure figure : List.of(Figure.FIRST_PUT_CPU, Figure.IDLE)) {
            assertThat(comparison
                            .figure(Scenario.IDLE_MEMORY.title, "fake", figure)
                            .orElseThrow())
                    .isPositive();
        }
        assertThat(Goal.of(1, 25))
                .filteredOn(goal -> comparison.workloads().contains(goal.workload()))
                .hasSize(8)
                .allSatisfy(goal -> {
                    assertThat(comparison
                                    .figure(goal.workload(), "fake", goal.figure())
                                    .orElseThrow())
                            .isPositive();
                    assertThat(comparison.figure(goal.workload(), "fake", Figure.FAILURES))
                            .hasValue(0);
                });
    }

    @Test
    void theRatePlotHasALineInEachChart() throws Exception {
        ServerCommand fake = new ServerCommand("fake", 1, FakeMember.command(), directory);
        assertThat(RatePlot.svg(List.of(fake), 100, 0.1))
                .containsSubsequence("fake", "puts per second", "<polyline", "CPU time per put", "<polyline")
                .doesNotContain("NaN");
    }
}
