package io.kvorum.benchmarks.result;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/** A table that compares each server with the first one, the baseline, figure by figure. */
public final class BaselineReport {
    /** Fewer rounds do not show how much of a difference is noise. */
    public static final int CONCLUSIVE_ROUNDS = 3;

    /** Smaller ratios would be printed as 1.0. */
    private static final double RATIO_MIN = 1.05;

    private final Comparison comparison;
    private final String baseline;
    private final boolean warm;

    public BaselineReport(Comparison comparison) {
        this(comparison, true);
    }

    /** If the servers were not warmed up, {@link #measurements} does not compare their rates and times. */
    public BaselineReport(Comparison comparison, boolean warm) {
        this.warm = warm;
        this.comparison = comparison;
        this.baseline = comparison.servers().get(0);
    }

    public String table() {
        return table("", this::difference).markdown(" --- ");
    }

    /** Labels only the differences that exceed the noise. The baseline should have been measured twice in each round. */
    public Table measurements(String title) {
        return table(title, this::differenceBeyondNoise);
    }

    private Table table(String title, Comparison.CellText difference) {
        return comparison.byFigure(title, comparison::shownWithRange, other -> other + " vs. " + baseline, difference);
    }

    /** The noise is the largest ratio between two runs of the baseline. The two servers' closest runs must differ by more. */
    public String differenceBeyondNoise(String workload, String other, Figure figure) {
        if (!figure.isComparable()) {
            return "";
        }
        if (!warm && figure.needsWarmUp()) {
            return "not comparable";
        }
        List<Double> first = comparison.rounds(workload, baseline, figure);
        if (Math.min(first.size(), comparison.rounds(workload, other, figure).size()) < CONCLUSIVE_ROUNDS) {
            return "too few rounds";
        }
        double noise = Collections.max(first) / Collections.min(first);
        return distance(workload, other, figure) > noise ? difference(workload, other, figure) : "within the noise";
    }

    private String difference(String workload, String other, Figure figure) {
        OptionalDouble baselineByOther = comparison.ratio(workload, other, figure);
        double ratio = baselineByOther.orElse(0);
        if (!figure.isComparable() || ratio == 0 || !Double.isFinite(ratio)) {
            return "";
        }
        double factor = Math.max(ratio, 1 / ratio);
        if (factor < RATIO_MIN
                || comparison.shown(workload, other, figure).equals(comparison.shown(workload, baseline, figure))) {
            return "same";
        }
        if (distance(workload, other, figure) <= 1) {
            return "within the spread";
        }
        boolean higher = ratio < 1;
        return String.format(Locale.ROOT, "%.1f × %s", factor, higher == figure.higherIsBetter() ? "better" : "worse");
    }

    /** The ratio between the two servers' closest runs; at most 1 if their ranges overlap. */
    private double distance(String workload, String other, Figure figure) {
        List<Double> first = comparison.rounds(workload, baseline, figure);
        List<Double> second = comparison.rounds(workload, other, figure);
        double above = Collections.min(second) / Collections.max(first);
        return Math.max(above, Collections.min(first) / Collections.max(second));
    }
}
