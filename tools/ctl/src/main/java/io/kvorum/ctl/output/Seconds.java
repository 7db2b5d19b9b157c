package io.kvorum.ctl.output;

/** Seconds with six decimals. */
public final class Seconds {
    private static final long MICROSECONDS = 1_000_000;

    private Seconds() {}

    /** As in {@code 0.087509s}. */
    public static String text(double seconds) {
        long all = Math.round(seconds * MICROSECONDS);
        return all / MICROSECONDS + "."
                + Long.toString(MICROSECONDS + all % MICROSECONDS).substring(1) + "s";
    }
}
