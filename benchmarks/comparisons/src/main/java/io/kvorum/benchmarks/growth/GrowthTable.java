package io.kvorum.benchmarks.growth;

import static io.kvorum.benchmarks.result.Table.rounded;

import io.kvorum.benchmarks.growth.Stopwatch.Timing;
import io.kvorum.benchmarks.result.Table;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The times of each server at both sizes, and the ratio of the first server's time at the larger size to that of each other server. */
public final class GrowthTable {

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
        List<String> others = servers.subList(1, servers.size());
        Table table = Table.of(
                "growth",
                "operation",
                "N",
                servers.stream().flatMap(server -> Stream.of(server + ", ms", server + ", CPU ms")),
                others.stream().map(other -> servers.get(0) + " ÷ " + other));
        rows.forEach((row, byServer) -> table.add(
                row.title,
                Table.number(row.usualSize, 0) + " → " + Table.number(row.largeSize, 0),
                servers.stream().flatMap(server -> changes(byServer.get(server))),
                others.stream().map(other -> ratio(byServer.get(servers.get(0)), byServer.get(other)))));
        return table.markdown();
    }

    private static Stream<String> changes(@Nullable Growth growth) {
        return growth == null
                ? Stream.of(MISSING, MISSING)
                : Stream.of(
                        change(growth.usual.milliseconds(), growth.large.milliseconds()),
                        change(growth.usual.cpuMilliseconds(), growth.large.cpuMilliseconds()));
    }

    private static String ratio(@Nullable Growth first, @Nullable Growth other) {
        return first == null || other == null
                ? ""
                : rounded(first.large.milliseconds() / other.large.milliseconds(), 2);
    }

    /** CPU time is counted in ticks, so it can be 0. */
    private static String change(double usual, double large) {
        return rounded(usual, 3) + " → " + rounded(large, 3)
                + (usual == 0 ? "" : " (×" + rounded(large / usual, 2) + ")");
    }
}
