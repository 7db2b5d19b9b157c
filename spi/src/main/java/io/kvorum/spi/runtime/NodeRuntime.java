package io.kvorum.spi.runtime;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * What one node lends its components. All methods are safe for any thread and do not block.
 *
 * <p>A component that is to run in simulation takes time, threads, chance and timers from here and nowhere else.
 */
public interface NodeRuntime {
    Clock clock();

    /**
     * The lane of this name; the same object for the same name.
     *
     * @param name for example {@code raft}, {@code wal}, {@code apply}; shows in thread names and metrics
     * @param capacity tasks that may wait; the first caller's number counts
     */
    Lane lane(String name, int capacity);

    /**
     * The same with what its tasks do, which decides on thread and priority; without it a lane is {@link LaneKind#WAITING}.
     *
     * @param kind the first caller's counts
     */
    default Lane lane(String name, int capacity, LaneKind kind) {
        return lane(name, capacity);
    }

    /** How many lanes of one kind are worth having for work that may run side by side; at least 1. */
    int parallelism();

    /**
     * Offers {@code task} to {@code lane} after {@code delay}. If the lane is full at that time the task is tried again
     * soon; it is never lost while the node lives.
     */
    Cancellable schedule(Lane lane, Duration delay, Runnable task);

    /**
     * Like {@link #schedule}, for the next run of a periodic task. The delay may be up to half a period shorter or longer, so that the
     * periodic tasks of an idle member wake its threads together. On average, the runs are at least a period apart.
     *
     * @param period positive
     * @since 1.20
     */
    default Cancellable scheduleTick(Lane lane, Duration period, Runnable task) {
        return schedule(lane, period, task);
    }

    /**
     * A generator for one purpose (jitter of election timeouts, ids); seeded in simulation. The same purpose continues
     * the same sequence. The generator itself is for one lane.
     */
    RandomGenerator random(String purpose);

    /** Randomness that nobody can guess, for tokens and salts; seeded in simulation. Safe for any thread. */
    RandomGenerator secureRandom();

    Metrics metrics();

    /**
     * What requests and answers of clients may take together; the same object at each call.
     */
    MemoryBudget clientMemory();

    /** A budget that is never used up. */
    MemoryBudget UNBOUNDED_MEMORY = new MemoryBudget(Long.MAX_VALUE);

    /** Root of the node's files. A component writes only below the directory that its own context names. */
    Path directory();

    /**
     * Stops the node at once because a promise can no longer be kept: a failed sync, a broken invariant. Returns; the
     * caller must not acknowledge anything afterwards. The process of an embedding program lives on.
     *
     * @param reason one sentence for the operator
     * @param cause what happened; may be null
     */
    void halt(String reason, Throwable cause);

    /**
     * The name of a lane that calls depend on, and that has been running one batch of tasks for so long that it will probably never
     * return; empty if there is none. For liveness checks. Any thread.
     */
    Optional<String> stuckLane();
}
