package io.kvorum.benchmarks.result;

import io.kvorum.benchmarks.load.Measurement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.function.UnaryOperator;

/** Results of several servers in several rounds, as medians and ratios. */
public final class Comparison {
    private static final List<Figure> COLUMNS =
            List.of(Figure.RATE, Figure.P50, Figure.P99, Figure.P999, Figure.CPU, Figure.RESIDENT, Figure.FAILURES);
    private static final List<Figure> COMPARED = List.of(Figure.RATE, Figure.P99, Figure.CPU);

    interface CellText {
        String of(String workload, String server, Figure figure);
    }

    private final List<String> servers;
    private final Map<String, Map<String, List<Map<Figure, Double>>>> results = new LinkedHashMap<>();

    /** @param servers the first one is compared with each of the others */
    public Comparison(List<String> servers) {
        this.servers = List.copyOf(servers);
    }

    /** The first one is compared with each of the others. */
    public List<String> servers() {
        return servers;
    }

    /** In the order in which they were measured. */
    public List<String> workloads() {
        return List.copyOf(results.keySet());
    }

    public void add(String workload, String server, Measurement measurement) {
        add(workload, server, Figure.of(measurement));
    }

    public void add(String workload, String server, Map<Figure, Double> figures) {
        results.computeIfAbsent(workload, name -> new LinkedHashMap<>())
                .computeIfAbsent(server, name -> new ArrayList<>())
                .add(figures);
    }

    /** The median over the rounds, of failures the sum; empty if the server did not do the workload. */
    public OptionalDouble figure(String workload, String server, Figure figure) {
        List<Double> rounds = rounds(workload, server, figure);
        if (rounds.isEmpty()) {
            return OptionalDouble.empty();
        }
        return OptionalDouble.of(
                figure == Figure.FAILURES
                        ? rounds.stream().mapToDouble(Double::doubleValue).sum()
                        : median(rounds, Double::doubleValue));
    }

    /** The figure of each round, in ascending order. */
    public List<Double> rounds(String workload, String server, Figure figure) {
        return results.getOrDefault(workload, Map.of()).getOrDefault(server, List.of()).stream()
                .filter(figures -> figures.containsKey(figure))
                .map(figures -> figures.get(figure))
                .sorted()
                .toList();
    }

    /** The median, followed by the lowest and the highest round if they differ. */
    public String shownWithRange(String workload, String server, Figure figure) {
        List<String> rounds = rounds(workload, server, figure).stream()
                .map(value -> shown(OptionalDouble.of(value), figure.decimals()))
                .distinct()
                .toList();
        String range = rounds.size() < 2 ? "" : " (" + rounds.get(0) + " to " + rounds.get(rounds.size() - 1) + ")";
        return shown(workload, server, figure) + range;
    }

    /** The first server's figure divided by another one's; empty if one of them has none, or it is the first itself. */
    public OptionalDouble ratio(String workload, String other, Figure figure) {
        OptionalDouble own = figure(workload, servers.get(0), figure);
        OptionalDouble compared = figure(workload, other, figure);
        return other.equals(servers.get(0)) || own.isEmpty() || compared.isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(own.getAsDouble() / compared.getAsDouble());
    }

    /** A table in Markdown of runs under load: one line per workload and server. */
    public String table() {
        List<String> headings = new ArrayList<>(List.of("workload", "server"));
        COLUMNS.forEach(figure -> headings.add(figure.title()));
        headings.addAll(List.of("stolen, others", "rate ×", "p99 ×", "CPU ×"));
        List<List<Table.Cell>> rows = new ArrayList<>();
        results.forEach((workload, byServer) -> byServer.keySet().forEach(server -> {
            List<String> cells = new ArrayList<>(List.of(workload, server));
            COLUMNS.forEach(figure -> cells.add(shown(workload, server, figure)));
            cells.add(shown(workload, server, Figure.STOLEN) + ", " + shown(workload, server, Figure.OTHERS) + " %");
            COMPARED.forEach(figure -> cells.add(shown(ratio(workload, server, figure), 2)));
            rows.add(Table.row(cells.toArray()));
        }));
        return new Table("Measurements", headings, rows).markdown();
    }

    /** A table in Markdown with a line for each figure and a column for each server. */
    public String figures() {
        CellText ratios =
                (workload, other, figure) -> figure.isComparable() ? shown(ratio(workload, other, figure), 2) : "";
        return byFigure(this::shown, other -> "× " + other, ratios).markdown();
    }

    /** A row for each measured figure, with a column for each server, and then one that relates each other server to the first. */
    Table byFigure(CellText value, UnaryOperator<String> relationHeading, CellText relation) {
        List<String> others = servers.subList(1, servers.size());
        List<String> headings = new ArrayList<>(List.of("workload", "figure"));
        headings.addAll(servers);
        others.forEach(other -> headings.add(relationHeading.apply(other)));
        List<List<Table.Cell>> rows = new ArrayList<>();
        for (String workload : workloads()) {
            for (Figure figure : Figure.values()) {
                if (servers.stream()
                        .anyMatch(server -> figure(workload, server, figure).isPresent())) {
                    List<Table.Cell> cells = new ArrayList<>(Table.row(workload, figure.title()));
                    for (String server : servers) {
                        cells.add(new Table.Cell(value.of(workload, server, figure), rounds(workload, server, figure)));
                    }
                    others.forEach(other -> cells.add(Table.Cell.of(relation.of(workload, other, figure))));
                    rows.add(cells);
                }
            }
        }
        return new Table("Measurements", headings, rows);
    }

    /** For each server that did both workloads, what is left of its rate in the second one. */
    public String kept(String before, String after) {
        StringBuilder text = new StringBuilder();
        for (String server : servers) {
            OptionalDouble first = figure(before, server, Figure.RATE);
            OptionalDouble second = figure(after, server, Figure.RATE);
            if (first.isPresent() && second.isPresent()) {
                text.append(String.format(
                        Locale.ROOT,
                        "%s: rate of %s is %.2f × that of %s%n",
                        server,
                        after,
                        second.getAsDouble() / first.getAsDouble(),
                        before));
            }
        }
        return text.toString();
    }

    private String shown(String workload, String server, Figure figure) {
        return shown(figure(workload, server, figure), figure.decimals());
    }

    public static String shown(OptionalDouble value, int decimals) {
        return value.isEmpty() ? "" : String.format(Locale.ROOT, "%,." + decimals + "f", value.getAsDouble());
    }

    public static <T> double median(List<T> measured, ToDoubleFunction<T> figure) {
        double[] sorted = measured.stream().mapToDouble(figure).sorted().toArray();
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }
}
