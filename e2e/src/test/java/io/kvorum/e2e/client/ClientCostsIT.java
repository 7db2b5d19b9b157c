package io.kvorum.e2e.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.e2e.fixtures.Clusters;
import io.kvorum.testing.ChildProcess;
import io.kvorum.testing.TestCluster;
import io.kvorum.testing.TestMember;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Compares the threads and CPU time of Kvorum's client and jetcd. {@code benchmarks/README.md} has the command for the long version. */
@Tag("deep")
final class ClientCostsIT {
    private static final int ROUNDS = Integer.getInteger("kvorum.client.rounds", 1);
    private static final int WARM_UP = Integer.getInteger("kvorum.client.warmup", 0);
    private static final List<String> FIGURES = List.of(
            "peak threads for 2,000 asynchronous puts to a paused member",
            "CPU time for these puts, ms",
            "CPU time for 2,000 asynchronous puts after a warm-up, ms",
            "new threads for 100 watches with callbacks");

    @TempDir
    Path directory;

    @Test
    @Timeout(1800) // for the long version
    void neitherCallsNorWatchesNeedAThreadEach() {
        List<long[]> kvorum = new ArrayList<>();
        List<long[]> jetcd = new ArrayList<>();
        try (TestCluster cluster = Clusters.start(directory, 1)) {
            for (int round = 0; round < ROUNDS; round++) {
                kvorum.add(measure("kvorum", cluster.member(1), round));
                jetcd.add(measure("jetcd", cluster.member(1), round));
            }
        }

        System.out.println("| median (range) | Kvorum | jetcd |");
        for (int row = 0; row < FIGURES.size(); row++) {
            System.out.printf("| %s | %s | %s |%n", FIGURES.get(row), summary(kvorum, row), summary(jetcd, row));
        }
        assertThat(kvorum).allSatisfy(figures -> {
            assertThat(figures[0]).as(FIGURES.get(0)).isLessThan(200);
            assertThat(figures[3]).as(FIGURES.get(3)).isLessThan(20);
        });
    }

    private long[] measure(String client, TestMember member, int round) {
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Xmx512m",
                "-cp",
                System.getProperty("java.class.path"),
                ClientCosts.class.getName(),
                client,
                member.endpoint(),
                Long.toString(member.process().pid()),
                Integer.toString(WARM_UP));
        try (ChildProcess program =
                ChildProcess.start(command, directory, directory.resolve(client + round), Map.of())) {
            assertThat(program.endsWithin(Duration.ofMinutes(5)))
                    .as(program::log)
                    .isTrue();
            assertThat(program.log()).contains(ClientCosts.RESULT);
            return program.log()
                    .lines()
                    .filter(line -> line.startsWith(ClientCosts.RESULT))
                    .flatMap(line -> Arrays.stream(
                            line.substring(ClientCosts.RESULT.length()).split(" ")))
                    .mapToLong(Long::parseLong)
                    .toArray();
        }
    }

    private static String summary(List<long[]> rounds, int row) {
        long[] sorted =
                rounds.stream().mapToLong(figures -> figures[row]).sorted().toArray();
        return sorted[sorted.length / 2] + " (" + sorted[0] + "-" + sorted[sorted.length - 1] + ")";
    }
}
