package io.kvorum.benchmarks.growth;

import com.google.common.math.Quantiles;
import io.kvorum.benchmarks.usage.ProcessUsage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects the times of one server at one size, by row of the table. */
public final class Stopwatch {
    private static final int REPETITIONS_MIN = 3;

    /** The median duration of an action, and the server's mean CPU time for it. */
    public record Timing(double milliseconds, double cpuMilliseconds) {}

    /** A step of a benchmark. */
    public interface Action {
        void run() throws InterruptedException;
    }

    private final List<Long> pids;
    private final double repeatSeconds;
    private final Map<String, List<Double>> durations = new LinkedHashMap<>();
    private final Map<String, Double> cpuSeconds = new LinkedHashMap<>();

    /**
     * Creates a stopwatch without results.
     *
     * @param pids the server's processes
     * @param repeatSeconds for how long an action that leaves the state as it was is repeated
     */
    public Stopwatch(List<Long> pids, double repeatSeconds) {
        this.pids = pids;
        this.repeatSeconds = repeatSeconds;
    }

    void once(String row, Action action) throws InterruptedException {
        measure(row, 1, 0, action);
    }

    /** Runs the action at least three times. */
    public void repeat(String row, Action action) throws InterruptedException {
        measure(row, REPETITIONS_MIN, repeatSeconds, action);
    }

    private void measure(String row, int repetitions, double seconds, Action action) throws InterruptedException {
        List<Double> measured = new ArrayList<>();
        double cpuBefore = ProcessUsage.cpuSeconds(pids);
        long end = System.nanoTime() + (long) (seconds * 1e9);
        while (measured.size() < repetitions || System.nanoTime() < end) {
            long begun = System.nanoTime();
            action.run();
            measured.add((System.nanoTime() - begun) / 1e9);
        }
        add(row, measured, ProcessUsage.cpuSeconds(pids) - cpuBefore);
    }

    /** Adds durations, and the server's CPU time for all of them, both in seconds. */
    public void add(String row, List<Double> seconds, double cpu) {
        durations.computeIfAbsent(row, absent -> new ArrayList<>()).addAll(seconds);
        cpuSeconds.merge(row, cpu, Double::sum);
    }

    /** In the order in which the rows were first measured. */
    public Map<String, Timing> timings() {
        Map<String, Timing> timings = new LinkedHashMap<>();
        durations.forEach((row, seconds) -> timings.put(
                row,
                new Timing(
                        1e3 * Quantiles.median().compute(seconds),
                        1e3 * cpuSeconds.getOrDefault(row, 0.0) / seconds.size())));
        return timings;
    }
}
