package io.kvorum.testing;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Polls a condition on the calling thread: every few milliseconds, or with pauses of up to 100 ms if the condition is slow to evaluate. An
 * interrupt does not end the wait.
 */
public final class Await {
    private static final Duration LIMIT = Duration.ofSeconds(90);
    private static final long PAUSE_NANOS_MIN = 5_000_000;
    private static final long PAUSE_NANOS_MAX = 100_000_000;

    /** A probe that sends requests would otherwise take the CPU from the servers that it waits for. */
    private static final int PAUSE_PER_PROBE_TIME = 8;

    private Await() {}

    /**
     * Blocks until the condition is true.
     *
     * @param what describes the condition in the error message
     * @throws AssertionError after 90 seconds, which is enough for a busy machine
     */
    public static void until(Supplier<String> what, BooleanSupplier condition) {
        until(LIMIT, what, condition);
    }

    /**
     * Blocks until the condition is true.
     *
     * @param what describes the condition in the error message
     * @throws AssertionError if the time limit expires first
     */
    public static void until(Duration limit, Supplier<String> what, BooleanSupplier condition) {
        answer(limit, what, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty());
    }

    /**
     * Polls until the supplier returns a value, and returns that value.
     *
     * @param what describes the expected value in the error message
     * @throws AssertionError if the time limit expires first
     */
    public static <T> T answer(Duration limit, Supplier<String> what, Supplier<Optional<T>> probe) {
        return pollWithin(limit, probe)
                .orElseThrow(() -> new AssertionError("timed out after " + limit + ": " + what.get()));
    }

    /** Returns whether the condition became true within the time limit. */
    public static boolean holdsWithin(Duration limit, BooleanSupplier condition) {
        return pollWithin(limit, () -> condition.getAsBoolean() ? Optional.of(true) : Optional.empty())
                .isPresent();
    }

    /** Sleeps. Use it to vary the timing of a test, never to wait for a condition. */
    public static void pause(Duration duration) {
        holdsWithin(duration, () -> false);
    }

    private static <T> Optional<T> pollWithin(Duration limit, Supplier<Optional<T>> probe) {
        long deadline = System.nanoTime() + limit.toNanos();
        Optional<T> answer = probe.get();
        long pause = 0;
        while (answer.isEmpty()) {
            if (System.nanoTime() - deadline > 0) {
                return probe.get();
            }
            LockSupport.parkNanos(Math.max(PAUSE_NANOS_MIN, pause));
            long start = System.nanoTime();
            answer = probe.get();
            pause = Math.min(PAUSE_NANOS_MAX, PAUSE_PER_PROBE_TIME * (System.nanoTime() - start));
        }
        return answer;
    }
}
