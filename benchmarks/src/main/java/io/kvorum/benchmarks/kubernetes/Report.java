package io.kvorum.benchmarks.kubernetes;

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
        StringBuilder text = new StringBuilder("| |");
        results.forEach(result -> text.append(' ').append(result.server()).append(" |"));
        text.append(" target |\n").append("|---".repeat(results.size() + 2)).append("|\n");
        for (Metric metric : Metric.values()) {
            if (results.stream().anyMatch(result -> Double.isFinite(result.get(metric)))) {
                double baseline = etcd.map(result -> result.get(metric)).orElse(Double.NaN);
                text.append("| ").append(metric.title()).append(" |");
                results.forEach(result ->
                        text.append(' ').append(cell(metric, result, baseline)).append(" |"));
                text.append(' ')
                        .append(metric.goal().map(Metric.Goal::describe).orElse(""))
                        .append(" |\n");
            }
        }
        text.append('\n');
        for (RunResult result : results) {
            if (result.problems().isEmpty()) {
                text.append("- ").append(result.server()).append(": every watcher saw every revision.\n");
            }
            result.problems().forEach(problem -> text.append("- %s FAILED: %s\n".formatted(result.server(), problem)));
        }
        return text.toString();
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
        Metric.Goal goal = metric.goal().orElseThrow();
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
