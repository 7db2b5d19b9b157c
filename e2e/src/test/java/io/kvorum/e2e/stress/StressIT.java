package io.kvorum.e2e.stress;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import io.kvorum.e2e.fixtures.PackagedServer;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;
import org.opentest4j.TestAbortedException;

/** Runs seeds, one after the other. CONTRIBUTING.md describes the options. */
final class StressIT {
    /** A seed of the gate, and what it was chosen for. It fails if it does not get there. */
    private record GateSeed(long seed, Limit limit, Set<Episode> episodes) {}

    /** The first runs a cluster with elections, compactions and an isolated member. The others run a sole member. */
    private static final List<GateSeed> GATE_SEEDS = List.of(
            new GateSeed(2430, Limit.QUOTA, Set.of()),
            new GateSeed(487, Limit.DISK, Set.of(Episode.DISK_RECOVERY)),
            new GateSeed(8, Limit.CLIENT_MEMORY, Set.of(Episode.CATCH_UP)),
            new GateSeed(2479, Limit.STATE_MEMORY, Set.of()));

    private final Installation installation = new Installation(
            Path.of(option("kvorum.stress.home", "KVORUM_STRESS_HOME", PackagedServer.HOME.toString())),
            option("kvorum.stress.flags", "KVORUM_STRESS_FLAGS", ""),
            option("kvorum.stress.java", "KVORUM_STRESS_JAVA_OPTS", ""));
    private final List<Boolean> reached = new ArrayList<>();

    @TestFactory
    Stream<DynamicTest> everyPromiseHolds(@TempDir Path directory) {
        long chosen = Long.parseLong(option("kvorum.stress.seed", "KVORUM_SEED", "0"));
        long minutes = Long.parseLong(option("kvorum.stress.minutes", "KVORUM_MINUTES", "0"));
        long count = Long.parseLong(option("kvorum.stress.seeds", "KVORUM_SEEDS", "1"));
        long first = Math.max(1, chosen);
        long end = System.nanoTime() + Duration.ofMinutes(minutes).toNanos();
        // This builds the startup cache, if the tests are to have one.
        PackagedServer.launcher();
        if (chosen + minutes == 0) {
            return GATE_SEEDS.stream().map(gate -> test(gate.seed(), directory, run -> requireCoverage(gate, run)));
        }
        var runs = LongStream.iterate(first, seed -> seed < first + count || System.nanoTime() < end, seed -> seed + 1)
                .mapToObj(seed -> test(seed, directory, run -> reached.add(run.reached.contains(Limit.of(seed)))));
        // A single seed may miss its limit, but a series that reaches none has tested nothing.
        Executable check = () -> assertTrue(reached.size() < 2 || reached.contains(true));
        return Stream.concat(runs, Stream.of(dynamicTest("some limit was reached", check)));
    }

    /** The variable wins, because the deep tier sets the property. */
    private static String option(String property, String variable, String otherwise) {
        return System.getenv().getOrDefault(variable, System.getProperty(property, otherwise));
    }

    private DynamicTest test(long seed, Path directory, Consumer<Run> expectation) {
        return dynamicTest("seed " + seed, () -> runAndReport(seed, directory, expectation));
    }

    /** Prints the result in one line, which {@code .ci/run} shows at once. */
    private void runAndReport(long seed, Path directory, Consumer<Run> expectation) throws IOException {
        long start = System.nanoTime();
        String result = "FAILED";
        try {
            Run run = run(seed, directory.resolve("" + seed));
            expectation.accept(run);
            result = "passed; it reached %s and completed %s".formatted(run.reached, run.completed);
        } catch (TestAbortedException skipped) {
            result = "skipped: " + skipped.getMessage();
            throw skipped;
        } catch (AssertionError | RuntimeException | IOException failure) {
            result += ": " + failure.toString().lines().findFirst().orElse("");
            throw failure;
        } finally {
            long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
            System.out.printf("stress: seed %d, %d s, %s%n", seed, seconds, result);
        }
    }

    private static void requireCoverage(GateSeed chosen, Run run) {
        assertThat(run.reached).as("the limits that the seed reached").contains(chosen.limit());
        assertThat(run.completed).as("the episodes that the seed completed").containsAll(chosen.episodes());
        if (chosen.limit() == Limit.QUOTA) {
            assertTrue(run.ranOutOfSpace(), "the quota rejected no write");
        }
    }

    private Run run(long seed, Path directory) throws IOException {
        Conditions conditions = Conditions.of(seed, installation);
        System.out.println(conditions);
        try (Members members = new Members(conditions, installation, directory);
                Run run = new Run(conditions, members)) {
            try {
                run.perform();
            } catch (AssertionError | RuntimeException failure) {
                var errors = members.logLines("ERROR|\"level\":\"(error|fatal)").limit(8);
                String report = "%s%n%s%n%s%nThe members' logs are in %s. To repeat it, set KVORUM_SEED=%d."
                        .formatted(failure.getMessage(), errors.toList(), conditions, members.logs, seed);
                run.note("FAILED: " + report);
                throw new AssertionError(report, failure);
            }
            return run;
        }
    }
}
