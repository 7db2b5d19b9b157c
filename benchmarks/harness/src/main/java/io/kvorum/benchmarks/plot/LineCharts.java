package io.kvorum.benchmarks.plot;

import static java.util.stream.Collectors.joining;

import java.util.List;
import java.util.Locale;

/** Draws an SVG image of charts over time, with one line per server. */
public final class LineCharts {

    private static final int COLUMNS = 2;
    private static final int CELL_WIDTH = 460;
    private static final int CELL_HEIGHT = 200;
    private static final int LEGEND_HEIGHT = 36;
    private static final int LEFT = 64;
    private static final int TOP = 30;
    private static final int WIDTH = 370;
    private static final int HEIGHT = 135;

    private static final String STYLE =
            "line { stroke: #9aa5b1; stroke-opacity: 0.5 } polyline { fill: none; stroke-width: 1.6; stroke-linejoin: round }";

    /** A value at a time. */
    public record Point(double seconds, double value) {}

    /** A chart, with its lines in the order of the servers. It is left out if it has no points. */
    public record Chart(String title, List<List<Point>> lines) {}

    private final Markup svg = new Markup();

    private LineCharts() {}

    public static String svg(List<String> servers, List<Chart> charts) {
        return new LineCharts().draw(servers, charts);
    }

    private String draw(List<String> servers, List<Chart> all) {
        int x = LEFT;
        for (int i = 0; i < servers.size(); i++) {
            String server = servers.get(i);
            svg.add("<rect x='%d' y='16' width='18' height='4' fill='%s'/>", x, Markup.colour(i));
            svg.add("<text x='%d' y='22' class='title'>%s</text>", x + 24, server);
            x += 50 + 8 * server.length();
        }
        int charts = 0;
        for (Chart chart : all) {
            if (chart.lines().stream().anyMatch(line -> !line.isEmpty())) {
                svg.add(
                        "<g transform='translate(%d %d)'>",
                        charts % COLUMNS * CELL_WIDTH + LEFT, charts / COLUMNS * CELL_HEIGHT + LEGEND_HEIGHT + TOP);
                chart(chart.title(), chart.lines());
                svg.add("</g>");
                charts++;
            }
        }
        int height = LEGEND_HEIGHT + (charts + COLUMNS - 1) / COLUMNS * CELL_HEIGHT;
        return svg.image(COLUMNS * CELL_WIDTH, height, STYLE);
    }

    private void chart(String title, List<List<Point>> lines) {
        List<Point> all = lines.stream().flatMap(List::stream).toList();
        double duration = all.stream().mapToDouble(Point::seconds).max().orElseThrow();
        double largest =
                Math.max(1, all.stream().mapToDouble(Point::value).max().orElseThrow());
        double step = tickStep(largest);
        double top = Math.ceil(largest / step) * step;
        svg.add("<text y='-12' class='title'>%s</text>", title);
        for (double tick = 0; tick <= top; tick += step) {
            double y = HEIGHT * (1 - tick / top);
            svg.add("<line x2='%d' y1='%.1f' y2='%.1f'/>", WIDTH, y, y);
            svg.add("<text x='-6' y='%.1f' text-anchor='end'>%,.0f</text>", y + 4, tick);
        }
        for (double tick = 0; tick <= duration; tick += tickStep(duration)) {
            svg.add(
                    "<text x='%.1f' y='%d' text-anchor='middle'>%,.0f s</text>",
                    WIDTH * tick / duration, HEIGHT + 17, tick);
        }
        for (int i = 0; i < lines.size(); i++) {
            String points = lines.get(i).stream()
                    .map(point -> String.format(
                            Locale.ROOT,
                            "%.1f,%.1f",
                            WIDTH * point.seconds() / duration,
                            HEIGHT * (1 - point.value() / top)))
                    .collect(joining(" "));
            svg.add("<polyline stroke='%s' points='%s'/>", Markup.colour(i), points);
        }
    }

    /** The smallest of 1, 2, 5, 10, 20 and so on that divides the range into at most five parts. */
    private static double tickStep(double range) {
        for (double magnitude = 1; ; magnitude *= 10) {
            for (int factor : new int[] {1, 2, 5}) {
                if (range <= 5 * factor * magnitude) {
                    return factor * magnitude;
                }
            }
        }
    }
}
