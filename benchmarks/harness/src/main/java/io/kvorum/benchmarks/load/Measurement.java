package io.kvorum.benchmarks.load;

import io.kvorum.benchmarks.usage.Usage;
import org.HdrHistogram.Histogram;

/**
 * What one run of one workload came to.
 *
 * @param operations how many ended well
 * @param failures how many did not
 * @param seconds how long it took
 * @param longestGapSeconds the longest time in which no operation ended well
 * @param latency in nanoseconds; in an open loop counted from the time an operation was due, so that waiting for a slow
 *     server is not left out (coordinated omission)
 * @param usage of the server meanwhile
 */
public record Measurement(
        long operations, long failures, double seconds, double longestGapSeconds, Histogram latency, Usage usage) {
    public double rate() {
        return operations / seconds;
    }

    public double milliseconds(double percentile) {
        return latency.getValueAtPercentile(percentile) / 1e6;
    }

    public double cpuMicroseconds() {
        return usage.cpuSeconds() * 1e6 / Math.max(1, operations);
    }
}
