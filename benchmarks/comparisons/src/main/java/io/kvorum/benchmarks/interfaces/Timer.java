package io.kvorum.benchmarks.interfaces;

import java.util.concurrent.Callable;
import java.util.function.ObjDoubleConsumer;
import java.util.function.UnaryOperator;

/**
 * Records the durations of one side's operations on one input.
 *
 * @param scale multiplies the large input
 * @param durations receives the name of each operation and its seconds
 */
public record Timer(Size size, double scale, ObjDoubleConsumer<String> durations) {
    /** An operation without a result. */
    public interface Action {
        void run() throws Exception;
    }

    /** A number of keys, bytes or clients for this input. */
    int pick(int small, int large) {
        return size == Size.SMALL ? small : Math.max(small, (int) (large * scale));
    }

    /** The same timer with other names for its operations. */
    Timer named(UnaryOperator<String> name) {
        return new Timer(size, scale, (operation, seconds) -> add(name.apply(operation), seconds));
    }

    public void add(String operation, double seconds) {
        durations.accept(operation, seconds);
    }

    <T> T get(String operation, Callable<T> action) throws Exception {
        long begun = System.nanoTime();
        T result = action.call();
        add(operation, (System.nanoTime() - begun) / 1e9);
        return result;
    }

    void run(String operation, Action action) throws Exception {
        get(operation, () -> {
            action.run();
            return operation;
        });
    }
}
