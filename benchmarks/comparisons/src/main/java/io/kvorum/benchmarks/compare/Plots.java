package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.plot.Markup;
import io.kvorum.benchmarks.result.Comparison;
import io.kvorum.benchmarks.result.Figure;
import java.util.List;
import java.util.OptionalDouble;

/**
 * Figures of several servers as a page of small bar charts: one for each figure of a workload, one bar for each server. A bar is the
 * median, and its whisker spans the rounds.
 */
final class Plots {
    /** The most informative figures. The others appear only in the table. */
    private static final List<Figure> DRAWN = List.of(
            Figure.FIRST_PUT,
            Figure.TAKEN,
            Figure.RATE,
            Figure.P50,
            Figure.P99,
            Figure.RESIDENT,
            Figure.DISK,
            Figure.RESTART,
            Figure.RECOVERY);

    private static final int COLUMNS = 3;
    private static final int CHART_WIDTH = 300;
    private static final int MARGIN = 16;
    private static final int TITLE_HEIGHT = 44;
    private static final int BAR_HEIGHT = 12;
    private static final int BAR_STEP = 38;

    private static final String STYLE =
            "line { stroke: #1f2933; stroke-width: 2 } @media (prefers-color-scheme: dark) { line { stroke: #e4e7eb } }";

    private final Comparison comparison;
    private final int chartHeight;
    private final Markup svg = new Markup();
    private int count;

    Plots(Comparison comparison) {
        this.comparison = comparison;
        this.chartHeight = TITLE_HEIGHT + BAR_STEP * comparison.servers().size() + MARGIN;
    }

    String svg() {
        for (String workload : comparison.workloads()) {
            for (Figure figure : DRAWN) {
                double largest = comparison.servers().stream()
                        .flatMap(server -> comparison.rounds(workload, server, figure).stream())
                        .mapToDouble(Double::doubleValue)
                        .max()
                        .orElse(-1);
                if (largest >= 0) {
                    chart(workload, figure, largest);
                }
            }
        }
        int rows = (count + COLUMNS - 1) / COLUMNS;
        return svg.image(COLUMNS * CHART_WIDTH, rows * chartHeight, STYLE);
    }

    private void chart(String workload, Figure figure, double largest) {
        int left = count % COLUMNS * CHART_WIDTH + MARGIN;
        int top = count / COLUMNS * chartHeight + MARGIN;
        String better = figure.higherIsBetter() ? "higher" : "lower";
        svg.add("<text x='%d' y='%d' class='title'>%s</text>", left, top + 10, workload);
        svg.add("<text x='%d' y='%d'>%s, %s is better</text>", left, top + 27, figure.title(), better);
        int y = top + TITLE_HEIGHT;
        for (int i = 0; i < comparison.servers().size(); i++) {
            String server = comparison.servers().get(i);
            OptionalDouble value = comparison.figure(workload, server, figure);
            String shown = comparison.shownWithRange(workload, server, figure);
            svg.add("<text x='%d' y='%d'>%s  %s</text>", left, y + 10, server, shown);
            long width = Math.max(width(value.orElse(0), largest), value.isPresent() ? 1 : 0);
            svg.add(
                    "<rect x='%d' y='%d' width='%d' height='%d' fill='%s'/>",
                    left, y + 15, width, BAR_HEIGHT, Markup.colour(i));
            List<Double> rounds = comparison.rounds(workload, server, figure);
            if (rounds.size() > 1) {
                long from = left + width(rounds.get(0), largest);
                long to = left + width(rounds.get(rounds.size() - 1), largest);
                svg.add("<line x1='%d' x2='%d' y1='%d' y2='%3$d'/>", from, to, y + 15 + BAR_HEIGHT / 2);
            }
            y += BAR_STEP;
        }
        count++;
    }

    private static long width(double value, double largest) {
        return Math.round((CHART_WIDTH - 2 * MARGIN) * value / Math.max(largest, 1e-9));
    }
}
