package io.kvorum.benchmarks.endpoint;

import java.util.concurrent.TimeUnit;

/** Prints the progress of long work to standard error, every five seconds. Not thread-safe. */
public final class Progress {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final String activity;
    private final long total;
    private long printed = System.nanoTime();

    public Progress(String activity, long total) {
        this.activity = activity;
        this.total = Math.max(1, total);
    }

    public void update(long done) {
        if (System.nanoTime() - printed >= INTERVAL_NANOS) {
            printed = System.nanoTime();
            System.err.println(activity + ": " + 100 * done / total + "%");
        }
    }
}
