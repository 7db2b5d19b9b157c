package io.kvorum.ctl.check;

import io.kvorum.cli.Failure;

/**
 * The workload of {@code check} (T336, T337).
 *
 * @param number writes per second, or the number of keys
 * @param clients the number of concurrent clients
 */
record Load(int number, int clients) {
    /** The duration of {@code check perf}, in nanoseconds. */
    static final long DURATION = 60_000_000_000L;

    static Load ofRate(String name) {
        return switch (name) {
            case "s", "small" -> new Load(150, 50);
            case "m", "medium" -> new Load(1000, 200);
            case "l", "large" -> new Load(8000, 500);
            case "xl", "xLarge" -> new Load(15_000, 1000);
            default -> throw unknown(name);
        };
    }

    static Load ofScale(String name) {
        return switch (name) {
            case "s", "small" -> new Load(10_000, 50);
            case "m", "medium" -> new Load(100_000, 200);
            case "l", "large" -> new Load(1_000_000, 500);
            case "xl", "xLarge" -> new Load(3_000_000, 1000);
            default -> throw unknown(name);
        };
    }

    private static Failure unknown(String name) {
        return new Failure(Failure.BAD_FEATURE, "unknown load option " + name);
    }
}
