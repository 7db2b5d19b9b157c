package io.kvorum.benchmarks.result;

/**
 * The target for a measured figure.
 *
 * @param minimum whether the figure must be at least the value; otherwise it must be at most the value
 * @param relative whether the value is a multiple of another server's figure in the same run
 */
public record Bound(boolean minimum, double value, boolean relative) {
    public static Bound atMost(double value) {
        return new Bound(false, value, false);
    }

    public static Bound atLeast(double value) {
        return new Bound(true, value, false);
    }

    public static Bound atMostTimes(double value) {
        return new Bound(false, value, true);
    }

    public static Bound atLeastTimes(double value) {
        return new Bound(true, value, true);
    }

    /** If the bound is relative, {@code measured} must be the ratio to the other server's figure. */
    public boolean isMetBy(double measured) {
        return minimum ? measured >= value : measured <= value;
    }
}
