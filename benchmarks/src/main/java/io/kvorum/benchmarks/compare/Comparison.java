package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.load.Measurement;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;

/** Results of several servers in several rounds, as medians and ratios. */
public final class Comparison {
    private static final List<Figure> COLUMNS =
            List.of(Figure.RATE, Figure.P50, Figure.P99, Figure.P999, Figure.CPU, Figure.RESIDENT, Figure.FAILURES);
    private static final List<Figure> COMPARED = List.of(Figure.RATE, Figure.P99, Figure.CPU);

    private final List<String> servers;
    private final Map<String, Map<String, List<Map<Figure, Double>>>> results = new LinkedHashMap<>();

    /** @param servers the first one is compared with each of the others */
    public Comparison(List<String> servers) {
        this.servers = List.copyOf(servers);
    }

    /** The first one is compared with each of the others. */
    List<String> servers() {
        return servers;
    }

    /** In the order in which they were measured. */
    List<String> workloads() {
        return List.copyOf(results.keySet());
    }

    void add(String workload, String server, Measurement measurement) {
        add(workload, server, Figure.of(measurement));
    }

    public void add(String workload, String server, Map<Figure, Double> figures) {
        results.computeIfAbsent(workload, name -> new LinkedHashMap<>())
                .computeIfAbsent(server, name -> new ArrayList<>())
                .add(figures);
    }

    /** The median over the rounds, of failures the sum; empty if the server did not do the workload. */
    OptionalDouble figure(String workload, String server, Figure figure) {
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
    List<Double> rounds(String workload, String server, Figure figure) {
        return results.getOrDefault(workload, Map.of()).getOrDefault(server, List.of()).stream()
                .filter(figures -> figures.containsKey(figure))
                .map(figures -> figures.get(figure))
                .sorted()
                .toList();
    }

    /** The median, followed by the lowest and the highest round if they differ. */
    String shownWithRange(String workload, String server, Figure figure) {
        List<String> rounds = rounds(workload, server, figure).stream()
                .map(value -> shown(OptionalDouble.of(value), figure.decimals()))
                .distinct()
                .toList();
        String range = rounds.size() < 2 ? "" : " (" + rounds.get(0) + " to " + rounds.get(rounds.size() - 1) + ")";
        return shown(workload, server, figure) + range;
    }

    /** The first server's figure divided by another one's; empty if one of them has none, or it is the first itself. */
    OptionalDouble ratio(String workload, String other, Figure figure) {
        OptionalDouble own = figure(workload, servers.get(0), figure);
        OptionalDouble compared = figure(workload, other, figure);
        return other.equals(servers.get(0)) || own.isEmpty() || compared.isEmpty()
                ? OptionalDouble.empty()
                : OptionalDouble.of(own.getAsDouble() / compared.getAsDouble());
    }

    /** A table in Markdown of runs under load: one line per workload and server. */
    String table() {
        StringBuilder text = new StringBuilder("| workload | server | ");
        COLUMNS.forEach(figure -> text.append(figure.title()).append(" | "));
        text.append(
                "stolen, others | rate × | p99 × | CPU × |\n|---|---|---|---|---|---|---|---|---|---|---|---|---|\n");
        results.forEach((workload, byServer) -> byServer.keySet().forEach(server -> {
            text.append("| ").append(workload).append(" | ").append(server).append(" | ");
            COLUMNS.forEach(
                    figure -> text.append(shown(workload, server, figure)).append(" | "));
            text.append(shown(workload, server, Figure.STOLEN))
                    .append(", ")
                    .append(shown(workload, server, Figure.OTHERS))
                    .append(" % | ");
            text.append(COMPARED.stream()
                            .map(figure -> shown(ratio(workload, server, figure), 2))
                            .collect(Collectors.joining(" | ")))
                    .append(" |\n");
        }));
        return text.toString();
    }

    /** A table in Markdown with a line for each figure and a column for each server. */
    String figures() {
        StringBuilder text = new StringBuilder("| workload | figure | " + String.join(" | ", servers) + " |");
        List<String> others = servers.subList(1, servers.size());
        others.forEach(other -> text.append(" × ").append(other).append(" |"));
        text.append("\n|")
                .append("---|".repeat(2 + servers.size() + others.size()))
                .append('\n');
        results.forEach((workload, byServer) -> Arrays.stream(Figure.values())
                .filter(figure -> servers.stream()
                        .anyMatch(server -> figure(workload, server, figure).isPresent()))
                .forEach(figure -> {
                    text.append("| ")
                            .append(workload)
                            .append(" | ")
                            .append(figure.title())
                            .append(" |");
                    servers.forEach(server -> text.append(' ')
                            .append(shown(workload, server, figure))
                            .append(" |"));
                    others.forEach(other -> text.append(' ')
                            .append(figure.isComparable() ? shown(ratio(workload, other, figure), 2) : "")
                            .append(" |"));
                    text.append('\n');
                }));
        return text.toString();
    }

    /** For each server that did both workloads, what is left of its rate in the second one. */
    String kept(String before, String after) {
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

    static String shown(OptionalDouble value, int decimals) {
        return value.isEmpty() ? "" : String.format(Locale.ROOT, "%,." + decimals + "f", value.getAsDouble());
    }

    static <T> double median(List<T> measured, ToDoubleFunction<T> figure) {
        double[] sorted = measured.stream().mapToDouble(figure).sorted().toArray();
        int middle = sorted.length / 2;
        return sorted.length % 2 == 1 ? sorted[middle] : (sorted[middle - 1] + sorted[middle]) / 2;
    }
}
