package io.kvorum.cli.process;

import io.kvorum.cli.Invocation;
import io.kvorum.cli.text.Sizes;
import java.util.Locale;

/** A progress line on the terminal, which is redrawn in place and erased at the end. Prints nothing without a terminal. */
public final class Progress implements AutoCloseable {
    private static final long SECOND = 1_000_000_000;
    private static final long INTERVAL = SECOND / 5;
    private static final String CLEAR = "\r\u001b[K";

    private final Invocation invocation;
    private final boolean isShown;
    private final long begin = System.nanoTime();
    private long last = begin;
    private boolean isDrawn;
    private volatile boolean isClosed;

    public Progress(Invocation invocation) {
        this.invocation = invocation;
        this.isShown = !invocation.isExact() && invocation.process().hasTerminal();
    }

    /** Reports progress in bytes. The line is redrawn a few times per second. */
    public void show(long done, long all) {
        if (isDue() && done > 0) {
            double rate = rate(done);
            print(Sizes.text(done) + " of " + Sizes.text(all) + ", " + Sizes.text((long) rate) + "/s, "
                    + left(all - done, rate));
        }
    }

    /**
     * Reports progress in items.
     *
     * @param all the total; 0 if it is unknown
     */
    public void count(long done, long all, String what) {
        if (isDue() && done > 0) {
            double rate = rate(done);
            String rest = all > done ? ", " + left(all - done, rate) : "";
            print(done + (all > done ? " of " + all : "") + " " + what + ", " + Math.round(rate) + "/s" + rest);
        }
    }

    /** Shows the elapsed time of an operation that reports no progress. A background thread redraws it until {@link #close}. */
    public void waitFor(String what) {
        if (isShown) {
            Thread waiting = new Thread(
                    () -> {
                        while (!isClosed) {
                            Pause.of(INTERVAL);
                            if (!isClosed && System.nanoTime() - begin > SECOND) {
                                print(what + ", " + duration((System.nanoTime() - begin) / SECOND));
                            }
                        }
                    },
                    "progress");
            waiting.setDaemon(true);
            waiting.start();
        }
    }

    private boolean isDue() {
        if (!isShown || System.nanoTime() - last < INTERVAL) {
            return false;
        }
        last = System.nanoTime();
        return true;
    }

    private double rate(long done) {
        return done / ((System.nanoTime() - begin) / (double) SECOND);
    }

    private static String left(long rest, double rate) {
        return duration(Math.round(rest / rate)) + " left";
    }

    /** {@code 59 s}, {@code 2:05}, {@code 1:00:00}. */
    static String duration(long seconds) {
        if (seconds < 60) {
            return seconds + " s";
        }
        String end = String.format(Locale.ROOT, "%02d", seconds % 60);
        return seconds < 3600
                ? seconds / 60 + ":" + end
                : seconds / 3600 + ":" + String.format(Locale.ROOT, "%02d", seconds / 60 % 60) + ":" + end;
    }

    private synchronized void print(String text) {
        if (!isClosed) {
            isDrawn = true;
            invocation.error().print(CLEAR + text);
        }
    }

    @Override
    public synchronized void close() {
        isClosed = true;
        if (isDrawn) {
            invocation.error().print(CLEAR);
        }
    }
}
