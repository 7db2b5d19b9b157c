package io.kvorum.races;

import java.util.List;
import java.util.stream.Stream;
import org.jetbrains.lincheck.Lincheck;

/** Runs a scenario under Lincheck's model checker, which assumes sequential consistency. A failure prints its interleaving. */
public final class Interleavings {
    private static final int SCHEDULES = Integer.getInteger("kvorum.races.schedules", 500);

    /** Must be deterministic apart from the scheduling of its threads, and must wait for them. */
    @FunctionalInterface
    public interface Scenario {
        void run() throws Exception;
    }

    private Interleavings() {}

    /** Fails if the scenario throws or hangs in any of the explored schedules. */
    public static void check(Scenario scenario) {
        Lincheck.runConcurrentTest(SCHEDULES, () -> run(scenario));
    }

    /** Runs each task on a thread of its own, and waits for all of them. */
    public static void concurrently(Scenario... tasks) throws InterruptedException {
        Throwable[] failure = new Throwable[1];
        List<Thread> threads = Stream.of(tasks)
                .map(task -> new Thread(() -> {
                    try {
                        task.run();
                    } catch (Exception | AssertionError thrown) {
                        failure[0] = thrown;
                    }
                }))
                .toList();
        threads.forEach(Thread::start);
        for (Thread thread : threads) {
            thread.join();
        }
        if (failure[0] != null) {
            throw new AssertionError(failure[0].toString(), failure[0]);
        }
    }

    /** An assertion for scenarios. AssertJ's cannot be used there, because Lincheck calls their {@code equals}, which throws. */
    public static void expect(boolean condition, String requirement) {
        if (!condition) {
            throw new AssertionError("violated: " + requirement);
        }
    }

    private static void run(Scenario scenario) {
        try {
            scenario.run();
        } catch (Exception failure) {
            throw new AssertionError(failure.toString(), failure);
        }
    }
}
