package io.kvorum.simulation;

import java.time.Duration;
import java.util.SplittableRandom;

/**
 * Three members with one tight limit, and a writer. Sizes are fractions of the limit.
 *
 * @param flagged a bit for each member that has {@code --auto-reclaim}
 * @param filled the live data and the history before the writer changes to its rate
 * @param rate what the writer writes per second
 */
record ReclaimScenario(
        Limit limit,
        int flagged,
        Duration retention,
        double live,
        double filled,
        double rate,
        Watcher watcher,
        Accident accident,
        Workload workload) {
    enum Limit {
        QUOTA,
        DISK,
        MEMORY
    }

    enum Watcher {
        KEEPS_UP,
        SLOW,
        STALLED
    }

    enum Accident {
        NONE,
        LEADER_CHANGE,
        RESTART
    }

    /** The others than the first have the flag on all members and no accident, and choose their own sizes and rates. */
    enum Workload {
        OVERWRITES,
        /** New keys up to the limit, and then one deletion of all. */
        INSERTS,
        /** A few large values among many small keys are deleted, and a burst needs their space. */
        BURST_AFTER_DELETION,
        /** A burst of overwrites fills the limit, and the member that rejects it is killed. */
        BURST_AND_KILL
    }

    static ReclaimScenario draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        ReclaimScenario drawn = drawOverwrites(random);
        return random.nextInt(3) > 0
                ? drawn
                : drawn.with(oneOf(random, Workload.INSERTS, Workload.BURST_AFTER_DELETION, Workload.BURST_AND_KILL));
    }

    ReclaimScenario with(Workload other) {
        return new ReclaimScenario(limit, 0b111, retention, live, 0, 0, Watcher.KEEPS_UP, Accident.NONE, other);
    }

    private static ReclaimScenario drawOverwrites(SplittableRandom random) {
        return new ReclaimScenario(
                oneOf(random, Limit.QUOTA, Limit.QUOTA, Limit.DISK, Limit.MEMORY),
                oneOf(random, 0b111, 0b111, 0b001, 0b010, 0b100, 0b110),
                Duration.ofMillis(oneOf(random, 500, 1_000, 2_000, 5_000)),
                oneOf(random, 0.02, 0.3, 0.5, 0.6),
                oneOf(random, 0.0, 0.4, 0.68),
                oneOf(random, 0.001, 0.01, 0.04, 0.1, 0.2),
                oneOf(random, Watcher.KEEPS_UP, Watcher.KEEPS_UP, Watcher.SLOW, Watcher.STALLED),
                oneOf(random, Accident.values()),
                Workload.OVERWRITES);
    }

    boolean isFlagged(int member) {
        return (flagged >> member & 1) == 1;
    }

    @SafeVarargs
    private static <T> T oneOf(SplittableRandom random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
