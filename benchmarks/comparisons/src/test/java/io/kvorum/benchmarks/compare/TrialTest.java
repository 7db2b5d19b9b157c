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

@Tag("deep")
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
    @Tag("deep")
    void theFirstMinutesHaveFiguresForEachScenario() throws Exception {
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
        for (Scenario scenario : scenarios) {
            for (Figure figure : List.of(Figure.RATE, Figure.SLOWEST, Figure.FIRST_PUT)) {
                assertThat(comparison.figure(scenario.title, "fake", figure).orElseThrow())
                        .isPositive();
            }
            assertThat(comparison.figure(scenario.title, "fake", Figure.FAILURES))
                    .hasValue(0);
        }
    }
}
