package io.kvorum.benchmarks.interfaces;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Multimaps;
import com.google.common.math.Quantiles;
import io.kvorum.benchmarks.result.Table;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The durations of all operations, and their tables. Side 0 is Kvorum, and side 1 is its reference. */
public final class Timings {
    private static final int SIDES = 2;

    private record Row(String api, String operation) {}

    private record Cell(Row row, Size size, int side) {}

    private final Set<Row> rows = new LinkedHashSet<>();
    private final ListMultimap<Cell, Double> samples = ArrayListMultimap.create();

    void add(String api, String operation, Size size, int side, double seconds) {
        Row row = new Row(api, operation);
        rows.add(row);
        samples.put(new Cell(row, size, side), seconds);
    }

    /** The medians of all operations, with the worst ratio first, and the operations without a reference last. */
    public Table table() {
        Table table = Table.of(
                "", "interface", "operation", "small, ms", "reference", "ratio", "large, ms", "reference", "ratio");
        for (Row row : worstFirst()) {
            table.add(row.api, row.operation, Stream.of(Size.values()).flatMap(size -> cells(row, size)));
        }
        return table;
    }

    /** The number of ratios of each interface, their median, and the worst one. */
    public Table summary() {
        Table table = Table.of("", "interface", "ratios", "median", "above 1", "above 2", "worst");
        Multimaps.index(worstFirst(), Row::api).asMap().forEach((api, itsRows) -> {
            double[] ratios = itsRows.stream().flatMapToDouble(this::ratios).toArray();
            if (ratios.length > 0) {
                Row worst = itsRows.iterator().next();
                table.add(
                        api,
                        ratios.length,
                        ratioText(Quantiles.median().compute(ratios)),
                        DoubleStream.of(ratios).filter(ratio -> ratio > 1).count(),
                        DoubleStream.of(ratios).filter(ratio -> ratio > 2).count(),
                        ratioText(worstRatio(worst)) + ": " + worst.operation);
            }
        });
        return table;
    }

    private List<Row> worstFirst() {
        return rows.stream()
                .sorted(Comparator.comparingDouble(this::worstRatio).reversed())
                .toList();
    }

    private double worstRatio(Row row) {
        return ratios(row).max().orElse(-1);
    }

    private DoubleStream ratios(Row row) {
        return Stream.of(Size.values()).mapToDouble(size -> ratio(row, size)).filter(Double::isFinite);
    }

    private Stream<String> cells(Row row, Size size) {
        return Stream.concat(
                IntStream.range(0, SIDES).mapToObj(side -> Table.text(1e3 * median(row, size, side))),
                Stream.of(ratioText(ratio(row, size))));
    }

    private static String ratioText(double ratio) {
        return Double.isFinite(ratio) ? Table.rounded(ratio, 2) : "";
    }

    private double ratio(Row row, Size size) {
        return median(row, size, 0) / median(row, size, 1);
    }

    private double median(Row row, Size size, int side) {
        List<Double> seconds = samples.get(new Cell(row, size, side));
        return seconds.isEmpty() ? Double.NaN : Quantiles.median().compute(seconds);
    }
}
