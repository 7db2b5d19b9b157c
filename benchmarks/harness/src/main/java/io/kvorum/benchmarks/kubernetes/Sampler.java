package io.kvorum.benchmarks.kubernetes;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.HdrHistogram.Histogram;

/** Samples a run once a second while the caller waits for a step, and shows the progress. */
final class Sampler {
    private static final double PROGRESS_SECONDS = 5;

    private final Supplier<Counters> counters;
    private final WriteLog log;
    private final RunResult result;
    private final PrintWriter progress;
    private final Histogram latencies = new Histogram(2);
    private Sample.Phase phase = Sample.Phase.LOAD;
    private Counters phaseStart;
    private Counters previous;
    private Counters shown;

    Sampler(Supplier<Counters> counters, WriteLog log, RunResult result, PrintWriter progress) {
        this.counters = counters;
        this.log = log;
        this.result = result;
        this.progress = progress;
        phaseStart = counters.get();
        previous = phaseStart;
        shown = phaseStart;
    }

    /** Returns the counters at the start of the phase. */
    Counters begin(Sample.Phase next) {
        phase = next;
        log.takeLatencies();
        latencies.reset();
        phaseStart = counters.get();
        previous = phaseStart;
        shown = phaseStart;
        return phaseStart;
    }

    /** Returns the counters at the end of the step, or throws its failure. */
    Counters await(CompletableFuture<?> step) throws InterruptedException {
        while (true) {
            try {
                step.get(1, TimeUnit.SECONDS);
                // The rest of the interval is too short for a meaningful sample.
                latencies.add(log.takeLatencies());
                return counters.get();
            } catch (TimeoutException running) {
                sample();
            } catch (ExecutionException failed) {
                throw new IllegalStateException(
                        String.valueOf(Objects.requireNonNullElse(failed.getCause(), failed)
                                .getMessage()),
                        failed);
            }
        }
    }

    /** A percentile of the write latency in this phase. */
    double writeMillis(double percentile) {
        return latencies.getValueAtPercentile(percentile) / 1e6;
    }

    private void sample() {
        Counters now = counters.get();
        Histogram interval = log.takeLatencies();
        latencies.add(interval);
        result.samples().add(new Sample(phase, now.secondsSince(phaseStart), now.seriesSince(previous, interval)));
        previous = now;
        if (now.secondsSince(shown) >= PROGRESS_SECONDS) {
            progress.println(String.format(
                    Locale.ROOT,
                    "%s: %s %.0f s: %,d pod writes, %,.0f pods/s, %,.0f leases/s, watchers %,d behind, %,.0f MiB on disk",
                    result.server(),
                    phase.name().toLowerCase(Locale.ROOT),
                    now.secondsSince(phaseStart),
                    now.podWrites() - phaseStart.podWrites(),
                    now.rateSince(shown, Counters::podWrites),
                    now.rateSince(shown, Counters::leaseWrites),
                    now.backlog(),
                    now.usage().diskBytes() / Counters.MIB));
            shown = now;
        }
    }
}
