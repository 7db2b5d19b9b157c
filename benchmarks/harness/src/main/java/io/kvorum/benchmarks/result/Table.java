package io.kvorum.benchmarks.result;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * A table of results. Each row has one cell per heading.
 *
 * @param detail whether the page shows the table only on request, and without bars
 */
public record Table(String title, List<String> headings, List<List<Cell>> rows, boolean detail) {
    public Table(String title, List<String> headings, List<List<Cell>> rows) {
        this(title, headings, rows, false);
    }

    /**
     * A cell of a table.
     *
     * @param rounds the measured value of each round, for the JSON file and the page's bars; empty unless the text is a
     *     measurement
     */
    public record Cell(String text, List<Double> rounds) {
        public static Cell of(Object text) {
            return new Cell(text.toString(), List.of());
        }
    }

    /** An empty table, to which {@link #add} appends rows. The headings are given as for {@link #row}. */
    public static Table of(String title, Object... headings) {
        return new Table(title, row(headings).stream().map(Cell::text).toList(), new ArrayList<>());
    }

    public void add(Object... cells) {
        rows.add(row(cells));
    }

    /** A row of cells and texts. A list or a stream stands for its elements. */
    public static List<Cell> row(Object... cells) {
        return Stream.of(cells)
                .flatMap(cell -> cell instanceof List<?> list
                        ? list.stream()
                        : cell instanceof Stream<?> stream ? stream : Stream.of(cell))
                .map(cell -> cell instanceof Cell complete ? complete : Cell.of(cell))
                .toList();
    }

    /** A number with thousands separators. */
    public static String number(double value, int decimals) {
        return String.format(Locale.ROOT, "%,." + decimals + "f", value);
    }

    /** Three significant digits, or all digits before the point. Empty for an undefined figure. */
    public static String text(double value) {
        if (!Double.isFinite(value)) {
            return "";
        }
        return Math.abs(value) >= 100 ? number(value, 0) : rounded(value, 3);
    }

    public static String rounded(double value, int significantDigits) {
        return BigDecimal.valueOf(value)
                .round(new MathContext(significantDigits))
                .stripTrailingZeros()
                .toPlainString();
    }

    /** The table in Markdown, without its title. */
    public String markdown() {
        return markdown("---");
    }

    /** Like {@link #markdown()}, with {@code rule} in each cell of the delimiter row below the headings. */
    public String markdown(String rule) {
        StringBuilder table = new StringBuilder(line(headings).replace("|  |", "| |"));
        table.append(("|" + rule).repeat(headings.size())).append("|\n");
        rows.forEach(row -> table.append(line(row.stream().map(Cell::text).toList())));
        return table.toString();
    }

    private static String line(List<String> cells) {
        return "| " + String.join(" | ", cells) + " |\n";
    }
}
