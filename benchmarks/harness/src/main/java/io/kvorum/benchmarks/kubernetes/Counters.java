package io.kvorum.benchmarks.kubernetes;

import java.util.Map;
import java.util.function.ToDoubleFunction;
import org.HdrHistogram.Histogram;

/** The totals of a run at one moment. Rates are differences between two of these. */
record Counters(
        long nanos,
        long podWrites,
        long leaseWrites,
        long writes,
        long dataBytes,
        long backlog,
        Compactor.Totals compactions,
        Target.Usage usage,
        double generatorCpuSeconds) {
    static final double MIB = 1 << 20;

    double secondsSince(Counters earlier) {
        return (nanos - earlier.nanos) / 1e9;
    }

    double rateSince(Counters earlier, ToDoubleFunction<Counters> total) {
        return (total.applyAsDouble(this) - total.applyAsDouble(earlier)) / secondsSince(earlier);
    }

    /** Bytes written to disk per byte of keys and values. */
    double amplificationSince(Counters earlier) {
        return (usage.writtenBytes() - earlier.usage.writtenBytes()) / (dataBytes - earlier.dataBytes);
    }

    Map<Series, Double> seriesSince(Counters earlier, Histogram latencies) {
        return Map.of(
                Series.POD_RATE,
                rateSince(earlier, Counters::podWrites),
                Series.LEASE_RATE,
                rateSince(earlier, Counters::leaseWrites),
                Series.WRITE_P99,
                latencies.getTotalCount() == 0 ? Double.NaN : latencies.getValueAtPercentile(99) / 1e6,
                Series.BACKLOG,
                (double) backlog,
                Series.COMPACTING,
                Math.min(100, 100 * rateSince(earlier, counters -> counters.compactions.seconds())),
                Series.DISK,
                usage.diskBytes() / MIB,
                Series.WRITTEN,
                rateSince(earlier, counters -> counters.usage.writtenBytes()) / MIB,
                Series.RESIDENT,
                usage.residentBytes() / MIB);
    }

    /** Records the figures of the update phase, which lasted from {@code start} to this moment. */
    void summarize(Counters start, RunResult result) {
        double writeRate = rateSince(start, Counters::writes);
        result.put(Metric.POD_RATE, rateSince(start, Counters::podWrites));
        result.put(Metric.LEASE_RATE, rateSince(start, Counters::leaseWrites));
        result.put(Metric.UPDATE_AMPLIFICATION, amplificationSince(start));
        result.put(Metric.DISK, usage.diskBytes() / MIB);
        result.put(Metric.RESIDENT, usage.residentBytes() / MIB);
        result.put(Metric.BACKLOG, (double) backlog);
        result.put(Metric.BACKLOG_SECONDS, backlog / writeRate);
        double serverCores = rateSince(start, counters -> counters.usage.cpuSeconds());
        double generatorCores = rateSince(start, Counters::generatorCpuSeconds);
        result.put(Metric.SERVER_CPU, serverCores);
        result.put(Metric.SERVER_CPU_PER_WRITE, 1e6 * serverCores / writeRate);
        result.put(
                Metric.COMPILERS, 100 * rateSince(start, counters -> counters.usage.compilerSeconds()) / serverCores);
        result.put(Metric.GENERATOR_CPU, generatorCores);
        result.put(Metric.GENERATOR_CPU_PER_WRITE, 1e6 * generatorCores / writeRate);
        result.put(Metric.COMPACTIONS, (double) compactions.compactions());
        if (compactions.compactions() > 0) {
            double outside =
                    (writes - start.writes - compactions.writes()) / (secondsSince(start) - compactions.seconds());
            result.put(Metric.COMPACTION_SECONDS, compactions.seconds() / compactions.compactions());
            result.put(Metric.RATE_COMPACTING, compactions.writes() / compactions.seconds());
            result.put(Metric.RATE_NOT_COMPACTING, outside);
            result.put(Metric.COMPACTION_COST, 100 * (1 - writeRate / outside));
        }
    }
}
