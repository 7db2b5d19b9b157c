package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.check.Table;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/** A table that compares each server with the first one, the baseline, figure by figure. */
public final class BaselineReport {
    /** Smaller ratios would be printed as 1.0. */
    private static final double RATIO_MIN = 1.05;

    private final Comparison comparison;
    private final String baseline;
    private final List<String> others;

    public BaselineReport(Comparison comparison) {
        this.comparison = comparison;
        this.baseline = comparison.servers().get(0);
        this.others = comparison.servers().stream().skip(1).toList();
    }

    String table() {
        return measurements().markdown();
    }

    public Table measurements() {
        List<String> headings = new ArrayList<>(List.of("workload", "figure"));
        headings.addAll(comparison.servers());
        others.forEach(other -> headings.add(other + " vs. " + baseline));
        List<List<Table.Cell>> rows = new ArrayList<>();
        for (String workload : comparison.workloads()) {
            for (Figure figure : Figure.values()) {
                List<Table.Cell> values = comparison.servers().stream()
                        .map(server -> new Table.Cell(
                                comparison.shownWithRange(workload, server, figure),
                                comparison.rounds(workload, server, figure)))
                        .toList();
                if (values.stream().anyMatch(value -> !value.rounds().isEmpty())) {
                    List<Table.Cell> cells = new ArrayList<>(Table.row(workload, figure.title()));
                    cells.addAll(values);
                    others.forEach(other -> cells.add(Table.Cell.of(difference(workload, other, figure))));
                    rows.add(cells);
                }
            }
        }
        return new Table("Measurements", headings, rows);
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
        if (rangesOverlap(workload, other, figure)) {
            return "within the spread";
        }
        boolean higher = ratio < 1;
        return String.format(Locale.ROOT, "%.1f × %s", factor, higher == figure.higherIsBetter() ? "better" : "worse");
    }

    private boolean rangesOverlap(String workload, String other, Figure figure) {
        List<Double> first = comparison.rounds(workload, baseline, figure);
        List<Double> second = comparison.rounds(workload, other, figure);
        return Collections.min(first) <= Collections.max(second) && Collections.min(second) <= Collections.max(first);
    }
}
