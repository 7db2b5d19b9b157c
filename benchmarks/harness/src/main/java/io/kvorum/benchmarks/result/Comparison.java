package io.kvorum.benchmarks.result;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.math.Quantiles;
import io.kvorum.benchmarks.profile.Profile;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The results of several servers in several rounds. The first server is the baseline. */
public final class Comparison {
    private static final List<Figure> COLUMNS =
            List.of(Figure.RATE, Figure.P50, Figure.P99, Figure.P999, Figure.CPU, Figure.RESIDENT, Figure.FAILURES);
    private static final List<Figure> COMPARED = List.of(Figure.RATE, Figure.P99, Figure.CPU);

    /** The text of a cell in a table of figures. */
    public interface CellText {
        String of(String workload, String server, Figure figure);
    }

    private final List<String> servers;
    private final Map<String, ListMultimap<String, Trial.Result>> results = new LinkedHashMap<>();

    public Comparison(List<String> servers) {
        this.servers = List.copyOf(servers);
    }

    public List<String> servers() {
        return servers;
    }

    /** All servers but the baseline. */
    public List<String> others() {
        return servers.subList(1, servers.size());
    }

    /** In the order in which they were measured. */
    public List<String> workloads() {
        return List.copyOf(results.keySet());
    }

    /** Those of them that have profiles. */
    public List<String> profiledWorkloads() {
        return workloads().stream()
                .filter(workload -> totalProfiles(workload).findAny().isPresent())
                .toList();
    }

    public void add(String workload, String server, Map<Figure, Double> figures) {
        add(server, new Trial.Result(workload, figures));
    }

    public void add(String server, Trial.Result result) {
        results.computeIfAbsent(result.workload(), first -> LinkedListMultimap.create())
                .put(server, result);
    }

    private Stream<Trial.Result> results(String workload, String server) {
        return Stream.ofNullable(results.get(workload)).flatMap(byServer -> byServer.get(server).stream());
    }

    /** The profile of each round that has one. */
    public List<Profile> profiles(String workload, String server) {
        return results(workload, server)
                .flatMap(result -> result.profile().stream())
                .toList();
    }

    /** The profiles of all rounds as one. Their medians would not add up, and would hide a call that most rounds do not make. */
    public Optional<Profile> totalProfile(String workload, String server) {
        return profiles(workload, server).stream().reduce(Profile::plus);
    }

    /** The total profile of each server that has one. */
    public Stream<Profile> totalProfiles(String workload) {
        return servers.stream().flatMap(server -> totalProfile(workload, server).stream());
    }

    /** The median of the rounds, or the sum for failures; empty if it was not measured. */
    public OptionalDouble figure(String workload, String server, Figure figure) {
        List<Double> rounds = rounds(workload, server, figure);
        if (rounds.isEmpty()) {
            return OptionalDouble.empty();
        }
        return OptionalDouble.of(
                figure == Figure.FAILURES
                        ? rounds.stream().reduce(0.0, Double::sum)
                        : Quantiles.median().compute(rounds));
    }

    /** The figure of each round, in ascending order. */
    public List<Double> rounds(String workload, String server, Figure figure) {
        return results(workload, server)
                .flatMap(result -> Stream.ofNullable(result.figures().get(figure)))
                .sorted()
                .toList();
    }

    /** The median, followed by the lowest and the highest round if they differ. */
    public String shownWithRange(String workload, String server, Figure figure) {
        List<String> rounds = rounds(workload, server, figure).stream()
                .map(figure::format)
                .distinct()
                .toList();
        String range = rounds.size() < 2 ? "" : " (" + rounds.get(0) + " to " + rounds.get(rounds.size() - 1) + ")";
        return shown(workload, server, figure) + range;
    }

    /** The baseline's figure divided by another server's; empty if one of them has none, and for the baseline itself. */
    public OptionalDouble ratio(String workload, String other, Figure figure) {
        OptionalDouble own = figure(workload, servers.get(0), figure);
        OptionalDouble compared = figure(workload, other, figure);
        return other.equals(servers.get(0)) || own.isEmpty() || compared.isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(own.getAsDouble() / compared.getAsDouble());
    }

    /** A table in Markdown of runs under load: one line per workload and server. */
    public String table() {
        Table table = Table.of(
                "",
                "workload",
                "server",
                COLUMNS.stream().map(Figure::title),
                "stolen, others",
                "rate ×",
                "p99 ×",
                "CPU ×");
        results.forEach((workload, byServer) -> byServer.keySet()
                .forEach(server -> table.add(
                        workload,
                        server,
                        COLUMNS.stream().map(figure -> shown(workload, server, figure)),
                        shown(workload, server, Figure.STOLEN) + ", " + shown(workload, server, Figure.OTHERS) + " %",
                        COMPARED.stream().map(figure -> shownRatio(workload, server, figure)))));
        return table.markdown();
    }

    /** A table in Markdown with a line for each figure and a column for each server. */
    public String figures() {
        return byFigure("", this::shown, other -> "× " + other, this::shownRatio)
                .markdown();
    }

    /** A row for each measured figure, with a column for each server, and then one that relates each other server to the first. */
    Table byFigure(String title, CellText value, UnaryOperator<String> relationHeading, CellText relation) {
        Table table =
                Table.of(title, "workload", "figure", servers, others().stream().map(relationHeading));
        for (String workload : workloads()) {
            for (Figure figure : Figure.values()) {
                List<Table.Cell> cells = servers.stream()
                        .map(server ->
                                new Table.Cell(value.of(workload, server, figure), rounds(workload, server, figure)))
                        .toList();
                if (cells.stream().anyMatch(cell -> !cell.rounds().isEmpty())) {
                    table.add(
                            workload,
                            figure.title(),
                            cells,
                            others().stream().map(other -> relation.of(workload, other, figure)));
                }
            }
        }
        return table;
    }

    String shown(String workload, String server, Figure figure) {
        OptionalDouble value = figure(workload, server, figure);
        return value.isEmpty() ? "" : figure.format(value.getAsDouble());
    }

    private String shownRatio(String workload, String other, Figure figure) {
        OptionalDouble ratio = ratio(workload, other, figure);
        return ratio.isEmpty() || !figure.isComparable() ? "" : Table.number(ratio.getAsDouble(), 2);
    }

    public static <T> double median(List<T> measured, ToDoubleFunction<T> figure) {
        return Quantiles.median().compute(measured.stream().mapToDouble(figure).toArray());
    }
}
