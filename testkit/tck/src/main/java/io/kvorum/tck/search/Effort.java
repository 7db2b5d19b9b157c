package io.kvorum.tck.search;

import io.kvorum.spi.Experimental;
import java.util.stream.LongStream;

/** How much work the search does. Fewer seeds than the default shorten its other phases too. Experimental until plug-in authors need to call it. */
@Experimental
public final class Effort {
    /** Reaches each scale of {@link Sizes} with and without kills. */
    private static final int DEFAULT_SEEDS = 28;

    final long firstSeed = Long.getLong("kvorum.search.seed", 1);
    final int seeds = Integer.getInteger("kvorum.search.seeds", DEFAULT_SEEDS);

    /** Reads the system properties {@code kvorum.search.seed} and {@code kvorum.search.seeds}. */
    public Effort() {}

    /** The seeds of this search, in ascending order. */
    public LongStream seeds() {
        return LongStream.range(firstSeed, firstSeed + seeds);
    }

    /** The share of {@code repetitions} that this search runs, rounded down. It is quadratic, so that a few seeds stay quick. */
    public int scale(int repetitions) {
        long share = Math.min(seeds, DEFAULT_SEEDS);
        return (int) (repetitions * share * share / (DEFAULT_SEEDS * DEFAULT_SEEDS));
    }
}
