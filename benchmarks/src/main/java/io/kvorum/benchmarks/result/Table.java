package io.kvorum.benchmarks.result;

import java.util.List;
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

    /** A row without measurements. */
    public static List<Cell> row(Object... texts) {
        return Stream.of(texts).map(Cell::of).toList();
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
