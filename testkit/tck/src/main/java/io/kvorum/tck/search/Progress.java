package io.kvorum.tck.search;

import io.kvorum.spi.Experimental;
import java.util.concurrent.TimeUnit;

/**
 * Shows that a long search is still running, with at most one line in ten seconds. One thread.
 * Experimental until plug-in authors need to call it.
 */
@Experimental
public final class Progress {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    private long printed = System.nanoTime();

    /** Announces one of {@code count} parts of the search, such as a seed; {@code index} begins at 0. */
    public void starting(String part, long index, long count) {
        if (System.nanoTime() - printed >= INTERVAL_NANOS) {
            printed = System.nanoTime();
            System.out.println("Searching: " + part + " " + (index + 1) + " of " + count);
        }
    }
}
