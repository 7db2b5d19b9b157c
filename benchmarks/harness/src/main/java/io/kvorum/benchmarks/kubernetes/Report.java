package io.kvorum.benchmarks.kubernetes;

import com.google.common.collect.Lists;
import io.kvorum.benchmarks.plot.LineCharts;
import io.kvorum.benchmarks.plot.LineCharts.Chart;
import io.kvorum.benchmarks.plot.LineCharts.Point;
import io.kvorum.benchmarks.result.Bound;
import io.kvorum.benchmarks.result.Table;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The results of all servers as a Markdown table, as CSV and as plots. With {@code goals}, the table judges them by Kvorum's own targets. */
record Report(List<RunResult> results, boolean goals) {
    /** Ratios are relative to the server with this name. */
    static final String BASELINE = "etcd";

    /** Longer runs are averaged down to this many points per line. */
    private static final int POINTS_MAX = 180;

    String table() {
        Optional<RunResult> etcd = results.stream().filter(Report::isBaseline).findFirst();
        Table table =
                Table.of("Results", "", results.stream().map(RunResult::server), goals ? List.of("target") : List.of());
        for (Metric metric : Metric.values()) {
            if (results.stream().anyMatch(result -> Double.isFinite(result.get(metric)))) {
                double baseline = etcd.map(result -> result.get(metric)).orElse(Double.NaN);
                List<String> target =
                        goals ? List.of(metric.goal().map(Report::describe).orElse("")) : List.of();
                table.add(metric.title(), results.stream().map(result -> cell(metric, result, baseline)), target);
            }
        }
        StringBuilder text = new StringBuilder(table.markdown()).append('\n');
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

    private String cell(Metric metric, RunResult result, double baseline) {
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
        List<String> notes = new ArrayList<>(goal.relative() ? List.of(Table.number(judged, 2) + " ×") : List.of());
        if (goals) {
            notes.add(goal.isMetBy(judged) ? "met" : "**missed**");
        }
        return metric.format(value) + (notes.isEmpty() ? "" : " (" + String.join(", ", notes) + ")");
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

    /** The update phase as an SVG image: one chart per series, and one line per server. */
    String svg() {
        return svg(Series.values());
    }

    /** The same for disk and memory alone. */
    String footprintSvg() {
        return svg(Series.DISK, Series.RESIDENT);
    }

    private String svg(Series... shown) {
        List<Chart> charts = Stream.of(shown)
                .map(series -> new Chart(series.title(), Lists.transform(results, result -> points(result, series))))
                .toList();
        return LineCharts.svg(Lists.transform(results, RunResult::server), charts);
    }

    private static List<Point> points(RunResult result, Series series) {
        List<Sample> samples = result.updateSamples().stream()
                .filter(sample -> Double.isFinite(sample.value(series)))
                .toList();
        List<Point> points = new ArrayList<>();
        for (List<Sample> part : Lists.partition(samples, samples.size() / POINTS_MAX + 1)) {
            double sum =
                    part.stream().mapToDouble(sample -> sample.value(series)).sum();
            points.add(new Point(part.get(part.size() - 1).seconds(), sum / part.size()));
        }
        return points;
    }
}
