package io.kvorum.benchmarks.growth;

import io.kvorum.benchmarks.growth.Stopwatch.Timing;
import io.kvorum.benchmarks.result.Table;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** The times of each server at both sizes, and the ratio of the first server's time at the larger size to that of each other server. */
public final class GrowthTable {
    private static final MathContext THREE_DIGITS = new MathContext(3);
    private static final MathContext TWO_DIGITS = new MathContext(2);
    private static final String MISSING = "failed";

    private record Row(String title, int usualSize, int largeSize) {}

    private record Growth(Timing usual, Timing large) {}

    private final List<String> servers;
    private final Map<Row, Map<String, Growth>> rows = new LinkedHashMap<>();

    public GrowthTable(List<String> servers) {
        this.servers = servers;
    }

    /** Adds the rows of one operation on one server. */
    public void add(String server, int usualSize, Map<String, Timing> usual, int largeSize, Map<String, Timing> large) {
        large.forEach((title, timing) -> rows.computeIfAbsent(
                        new Row(title, usualSize, largeSize), absent -> new HashMap<>())
                .put(server, new Growth(Objects.requireNonNull(usual.get(title)), timing)));
    }

    public String markdown() {
        List<String> headings = new ArrayList<>(List.of("operation", "N"));
        servers.forEach(server -> headings.addAll(List.of(server + ", ms", server + ", CPU ms")));
        servers.stream().skip(1).forEach(other -> headings.add(servers.get(0) + " ÷ " + other));
        return new Table(
                        "growth",
                        headings,
                        rows.entrySet().stream()
                                .map(row -> cells(row.getKey(), row.getValue()))
                                .toList())
                .markdown();
    }

    private List<Table.Cell> cells(Row row, Map<String, Growth> byServer) {
        List<String> cells = new ArrayList<>(
                List.of(row.title, String.format(Locale.ROOT, "%,d → %,d", row.usualSize, row.largeSize)));
        for (String server : servers) {
            Growth growth = byServer.get(server);
            cells.add(growth == null ? MISSING : change(growth.usual.milliseconds(), growth.large.milliseconds()));
            cells.add(
                    growth == null ? MISSING : change(growth.usual.cpuMilliseconds(), growth.large.cpuMilliseconds()));
        }
        Growth first = byServer.get(servers.get(0));
        for (String server : servers.subList(1, servers.size())) {
            Growth other = byServer.get(server);
            cells.add(
                    first == null || other == null
                            ? ""
                            : rounded(first.large.milliseconds() / other.large.milliseconds(), TWO_DIGITS));
        }
        return Table.row(cells.toArray());
    }

    /** CPU time is counted in ticks, so it can be 0. */
    private static String change(double usual, double large) {
        return rounded(usual, THREE_DIGITS) + " → " + rounded(large, THREE_DIGITS)
                + (usual == 0 ? "" : " (×" + rounded(large / usual, TWO_DIGITS) + ")");
    }

    private static String rounded(double number, MathContext digits) {
        return BigDecimal.valueOf(number).round(digits).stripTrailingZeros().toPlainString();
    }
}
