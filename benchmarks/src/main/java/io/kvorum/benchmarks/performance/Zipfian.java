package io.kvorum.benchmarks.performance;

import java.util.Arrays;
import java.util.random.RandomGenerator;

/** Draws ranks from 0, each with a probability proportional to 1 / (rank + 1)^0.99, which is YCSB's default skew. Thread-safe. */
final class Zipfian {
    private static final double EXPONENT = 0.99;

    private final double[] cumulative;

    Zipfian(int ranks) {
        cumulative = new double[ranks];
        Arrays.setAll(cumulative, rank -> Math.pow(rank + 1, -EXPONENT) + (rank == 0 ? 0 : cumulative[rank - 1]));
    }

    int next(RandomGenerator random) {
        int found = Arrays.binarySearch(cumulative, random.nextDouble(cumulative[cumulative.length - 1]));
        return found >= 0 ? found : -found - 1;
    }
}
