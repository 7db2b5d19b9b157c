package io.kvorum.benchmarks.load;

import io.kvorum.benchmarks.usage.UsageMeter;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.HdrHistogram.Histogram;

/** Takes down what becomes of the operations of one run, from its creation on; from any thread. */
public final class Recording {
    private static final long LATENCY_MAX = TimeUnit.MINUTES.toNanos(2);

    private final UsageMeter meter;
    private final Histogram latency = new Histogram(LATENCY_MAX, 3);
    private final long begun = System.nanoTime();
    private long failures;
    private long lastSuccess = begun;
    private long longestGap;

    /** @param serverPids the processes whose use is measured: one, or all members */
    public Recording(List<Long> serverPids) {
        this.meter = new UsageMeter(serverPids);
    }

    /** When it began, as {@link System#nanoTime} tells. */
    public long begun() {
        return begun;
    }

    /** A condition on operations that holds for so long after the beginning. */
    public LongPredicate during(double seconds) {
        return number -> System.nanoTime() - begun < seconds * 1e9;
    }

    /**
     * An operation ended well.
     *
     * @param due when it was begun, or should have been
     */
    public synchronized void success(long due, long now) {
        latency.recordValue(Math.min(Math.max(now - due, 0), LATENCY_MAX));
        longestGap = Math.max(longestGap, now - lastSuccess);
        lastSuccess = Math.max(lastSuccess, now);
    }

    /** Records an operation that has just ended. */
    void ended(long due, boolean succeeded) {
        if (succeeded) {
            success(due, System.nanoTime());
        } else {
            failures(1);
        }
    }

    public synchronized void failures(long more) {
        failures += more;
    }

    public synchronized long successes() {
        return latency.getTotalCount();
    }

    /** What it came to; nothing is to be recorded any more. */
    public synchronized Measurement end(long ended) {
        return new Measurement(
                latency.getTotalCount(),
                failures,
                (ended - begun) / 1e9,
                Math.max(longestGap, ended - lastSuccess) / 1e9,
                latency,
                meter.soFar());
    }
}
