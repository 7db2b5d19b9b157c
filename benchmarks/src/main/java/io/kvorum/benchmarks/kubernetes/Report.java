package io.kvorum.benchmarks.kubernetes;

import io.kvorum.benchmarks.result.Bound;
import io.kvorum.benchmarks.result.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The results of all servers as a Markdown table and as CSV. */
record Report(List<RunResult> results) {
    /** Ratios are relative to the server with this name. */
    static final String BASELINE = "etcd";

    String table() {
        Optional<RunResult> etcd = results.stream().filter(Report::isBaseline).findFirst();
        List<String> headings = new ArrayList<>(List.of(""));
        results.forEach(result -> headings.add(result.server()));
        headings.add("target");
        List<List<Table.Cell>> rows = new ArrayList<>();
        for (Metric metric : Metric.values()) {
            if (results.stream().anyMatch(result -> Double.isFinite(result.get(metric)))) {
                double baseline = etcd.map(result -> result.get(metric)).orElse(Double.NaN);
                List<String> cells = new ArrayList<>(List.of(metric.title()));
                results.forEach(result -> cells.add(cell(metric, result, baseline)));
                cells.add(metric.goal().map(Report::describe).orElse(""));
                rows.add(Table.row(cells.toArray()));
            }
        }
        StringBuilder text = new StringBuilder(new Table("Results", headings, rows).markdown()).append('\n');
        for (RunResult result : results) {
            if (result.problems().isEmpty()) {
                text.append("- ").append(result.server()).append(": every watcher saw every revision.\n");
            }
            result.problems().forEach(problem -> text.append("- %s FAILED: %s\n".formatted(result.server(), problem)));
        }
        return text.toString();
    }

    private static String describe(Bound goal) {
        String value = String.valueOf(goal.value()).replaceFirst("\\.0$", "");
        return (goal.minimum() ? "≥ " : "≤ ") + value + (goal.relative() ? " ×" : "");
    }

    private static boolean isBaseline(RunResult result) {
        return result.server().equals(BASELINE);
    }

    private static String cell(Metric metric, RunResult result, double baseline) {
        double value = result.get(metric);
        if (!Double.isFinite(value)) {
            return "";
        }
        if (isBaseline(result) || metric.goal().isEmpty()) {
            return metric.format(value);
        }
        Bound goal = metric.goal().orElseThrow();
        double judged = goal.relative() ? value / baseline : value;
        if (!Double.isFinite(judged)) {
            return metric.format(value);
        }
        String ratio = goal.relative() ? String.format(Locale.ROOT, "%.2f ×, ", judged) : "";
        return metric.format(value) + " (" + ratio + (goal.isMetBy(judged) ? "met" : "**missed**") + ")";
    }

    String csv() {
        StringBuilder text = new StringBuilder("server,phase,seconds");
        Stream.of(Series.values()).forEach(series -> text.append(',').append(series.title()));
        for (RunResult result : results) {
            for (Sample sample : result.samples()) {
                text.append('\n').append(result.server()).append(',');
                text.append(sample.phase().name().toLowerCase(Locale.ROOT))
                        .append(',')
                        .append(number(sample.seconds()));
                Stream.of(Series.values()).forEach(series -> text.append(',').append(number(sample.value(series))));
            }
        }
        return text.append('\n').toString();
    }

    private static String number(double value) {
        return Double.isFinite(value) ? String.format(Locale.ROOT, "%.1f", value) : "";
    }
}
