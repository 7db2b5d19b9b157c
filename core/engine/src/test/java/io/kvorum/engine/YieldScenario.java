package io.kvorum.engine;

import java.time.Duration;
import java.util.SplittableRandom;

/**
 * A member near one limit, a slow client, an operator's action and writers. Sizes and rates are fractions of the limit, and times count
 * from the action.
 *
 * @param full how much of the limit is used when the operator acts
 * @param reading what the client reads per second
 * @param writing what the writers write per second
 * @param idle the time before the writers start
 * @param rewriting whether the writers overwrite a few keys and compact each second, or create keys
 * @param disk matters only if the disk is the limit
 */
record YieldScenario(
        Limit limit,
        double full,
        Client client,
        double reading,
        Action action,
        double writing,
        Duration idle,
        boolean rewriting,
        Disk disk) {
    enum Disk {
        /** 384 MiB above the reserve. */
        LARGE,
        /** 48 MiB above the reserve, so the member is mostly within its margin. */
        SMALL,
        /** A large one, on which another program briefly takes two thirds of the free space. */
        SHARED
    }

    enum Limit {
        QUOTA,
        DISK,
        MEMORY
    }

    enum Client {
        WATCHER,
        DOWNLOAD,
        EXPORTER
    }

    enum Action {
        NONE,
        COMPACT,
        DELETE_AND_COMPACT,
        COMPACT_AND_DEFRAGMENT
    }

    static YieldScenario draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        return new YieldScenario(
                oneOf(random, Limit.values()),
                oneOf(random, 0.3, 0.5, 0.7, 0.8, 0.9, 0.98, 1.0),
                oneOf(random, Client.values()),
                oneOf(random, 0.0, 0.01, 0.04, 0.2),
                oneOf(random, Action.values()),
                oneOf(random, 0.0, 0.0, 0.005, 0.03, 0.1, 0.25),
                Duration.ofSeconds(oneOf(random, 1, 1, 8)),
                random.nextInt(4) > 0,
                oneOf(random, Disk.values()));
    }

    boolean isOn(Disk kind) {
        return limit == Limit.DISK && disk == kind;
    }

    @SafeVarargs
    private static <T> T oneOf(SplittableRandom random, T... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
