package io.kvorum.tck;

import java.util.function.LongConsumer;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;

/** Turns a seeded simulation into one JUnit test per seed. */
public final class Seeds {
    private Seeds() {}

    /**
     * Returns the tests for a {@code @TestFactory} method: seeds 1 to the system property {@code seeds} (default 3), or only the one in
     * the property {@code seed}. Each test prints its seed, which the plug-in report reads from the test's output.
     *
     * @throws NumberFormatException if one of the properties is not a number
     */
    public static Stream<DynamicTest> tests(LongConsumer simulation) {
        String only = System.getProperty("seed");
        LongStream seeds = only != null
                ? LongStream.of(Long.parseLong(only))
                : LongStream.rangeClosed(1, Long.parseLong(System.getProperty("seeds", "3")));
        return seeds.mapToObj(seed -> DynamicTest.dynamicTest("seed " + seed, () -> {
            System.out.println("Simulating seed " + seed);
            simulation.accept(seed);
        }));
    }
}
