package io.kvorum.benchmarks.compare;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/** A Markdown table that compares each server with the first one, the baseline, figure by figure. */
final class BaselineReport {
    /** Smaller ratios would be printed as 1.0. */
    private static final double RATIO_MIN = 1.05;

    private final Comparison comparison;
    private final String baseline;
    private final List<String> others;

    BaselineReport(Comparison comparison) {
        this.comparison = comparison;
        this.baseline = comparison.servers().get(0);
        this.others = comparison.servers().stream().skip(1).toList();
    }

    String table() {
        List<String> headings = new ArrayList<>(List.of("workload", "figure"));
        headings.addAll(comparison.servers());
        others.forEach(other -> headings.add(other + " vs. " + baseline));
        StringBuilder table = new StringBuilder(line(headings) + line(Collections.nCopies(headings.size(), "---")));
        for (String workload : comparison.workloads()) {
            for (Figure figure : Figure.values()) {
                List<String> values = comparison.servers().stream()
                        .map(server -> comparison.shownWithRange(workload, server, figure))
                        .toList();
                if (!values.stream().allMatch(String::isEmpty)) {
                    List<String> cells = new ArrayList<>(List.of(workload, figure.title()));
                    cells.addAll(values);
                    others.forEach(other -> cells.add(difference(workload, other, figure)));
                    table.append(line(cells));
                }
            }
        }
        return table.toString();
    }

    private String difference(String workload, String other, Figure figure) {
        OptionalDouble baselineByOther = comparison.ratio(workload, other, figure);
        double ratio = baselineByOther.orElse(0);
        if (!figure.isComparable() || ratio == 0 || !Double.isFinite(ratio)) {
            return "";
        }
        double factor = Math.max(ratio, 1 / ratio);
        if (factor < RATIO_MIN) {
            return "same";
        }
        boolean higher = ratio < 1;
        return String.format(Locale.ROOT, "%.1f × %s", factor, higher == figure.higherIsBetter() ? "better" : "worse");
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
