package io.kvorum.benchmarks.growth;

import java.util.function.ObjDoubleConsumer;

/**
 * Times the steps of an operation.
 *
 * @param durations receives each step's name and its seconds
 * @param repeatSeconds for how long a step that leaves the state as it was is repeated
 */
public record Stopwatch(ObjDoubleConsumer<String> durations, double repeatSeconds) {
    /** A step of a benchmark. */
    interface Action {
        void run() throws InterruptedException;
    }

    void once(String row, Action action) throws InterruptedException {
        long begun = System.nanoTime();
        action.run();
        durations.accept(row, (System.nanoTime() - begun) / 1e9);
    }

    void repeat(String row, Action action) throws InterruptedException {
        long end = System.nanoTime() + (long) (repeatSeconds * 1e9);
        do {
            once(row, action);
        } while (System.nanoTime() < end);
    }
}
