package io.kvorum.benchmarks.kubernetes;

import com.google.common.collect.Lists;
import io.kvorum.benchmarks.plot.LineCharts;
import io.kvorum.benchmarks.plot.LineCharts.Chart;
import io.kvorum.benchmarks.plot.LineCharts.Point;
import java.util.ArrayList;
import java.util.List;

/** Draws the update phase as an SVG image: one chart per series, and one line per server. */
final class TimePlots {
    /** Longer runs are averaged down to this many points per line. */
    private static final int POINTS_MAX = 180;

    private TimePlots() {}

    static String svg(List<RunResult> results) {
        List<Chart> charts = new ArrayList<>();
        for (Series series : Series.values()) {
            charts.add(new Chart(
                    series.title(),
                    results.stream().map(result -> points(result, series)).toList()));
        }
        return LineCharts.svg(results.stream().map(RunResult::server).toList(), charts);
    }

    private static List<Point> points(RunResult result, Series series) {
        List<Sample> samples = result.updateSamples().stream()
                .filter(sample -> Double.isFinite(sample.value(series)))
                .toList();
        List<Point> points = new ArrayList<>();
        for (List<Sample> part : Lists.partition(samples, samples.size() / POINTS_MAX + 1)) {
            double mean = part.stream()
                    .mapToDouble(sample -> sample.value(series))
                    .average()
                    .orElseThrow();
            points.add(new Point(part.get(part.size() - 1).seconds(), mean));
        }
        return points;
    }
}
