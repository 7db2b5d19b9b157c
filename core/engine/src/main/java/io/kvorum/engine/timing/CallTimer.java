package io.kvorum.engine.timing;

import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Metrics.Histogram;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** Records the calls of one method and their durations, including calls that fail. Any thread. */
record CallTimer(Clock clock, Histogram seconds) {
    /** Few buckets, because each method has its own. */
    static double[] buckets() {
        return new double[] {0.0001, 0.001, 0.01, 0.1, 1};
    }

    long now() {
        return clock.nanoseconds();
    }

    /** Records a call that began at an earlier {@link #now}. */
    void end(long begun) {
        add(now() - begun);
    }

    void add(long nanoseconds) {
        seconds.observe(nanoseconds / 1e9);
    }

    <T> T call(Supplier<T> method) {
        long begun = now();
        try {
            return method.get();
        } finally {
            end(begun);
        }
    }

    void run(Runnable method) {
        long begun = now();
        try {
            method.run();
        } finally {
            end(begun);
        }
    }

    /** Measures until the stage completes. Returns the method's own stage, because a dependent one would wrap its failure. */
    <T> CompletionStage<T> untilComplete(Supplier<CompletionStage<T>> method) {
        long begun = now();
        CompletionStage<T> stage;
        try {
            stage = method.get();
        } catch (RuntimeException failure) {
            end(begun);
            throw failure;
        }
        stage.whenComplete((result, failure) -> end(begun));
        return stage;
    }
}
