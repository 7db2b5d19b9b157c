package io.kvorum.cli.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** A table with borders (T39). Headings are centered, and cells are right-aligned. */
public final class Table {
    private final List<String> headings;
    private final List<List<String>> rows = new ArrayList<>();

    public Table(String... headings) {
        this.headings = new ArrayList<>(headings.length);
        for (String heading : headings) {
            this.headings.add(heading.replace('_', ' ').toUpperCase(Locale.ROOT));
        }
    }

    public Table row(List<String> cells) {
        rows.add(cells);
        return this;
    }

    public List<List<String>> rows() {
        return rows;
    }

    /**
     * Renders the table.
     *
     * @param columns the terminal width, or 0 for no limit; a wider table is printed vertically, one cell per line
     */
    String text(int columns) {
        int[] widths = new int[headings.size()];
        for (int i = 0; i < widths.length; i++) {
            widths[i] = width(headings.get(i));
            for (List<String> row : rows) {
                widths[i] = Math.max(widths[i], width(row.get(i)));
            }
        }
        int whole = 1;
        for (int width : widths) {
            whole += width + 3;
        }
        if (columns > 0 && whole > columns) {
            return list();
        }
        StringBuilder text = new StringBuilder();
        border(text, widths, '┌', '┬', '┐');
        for (int i = 0; i < widths.length; i++) {
            int blanks = widths[i] - width(headings.get(i));
            int left = blanks / 2;
            text.append("│ ").append(" ".repeat(left)).append(headings.get(i));
            text.append(" ".repeat(blanks - left + 1));
        }
        text.append("│\n");
        border(text, widths, '├', '┼', '┤');
        for (List<String> row : rows) {
            for (int i = 0; i < widths.length; i++) {
                String cell = row.get(i).strip();
                text.append("│ ")
                        .append(" ".repeat(widths[i] - width(cell)))
                        .append(cell)
                        .append(' ');
            }
            text.append("│\n");
        }
        border(text, widths, '└', '┴', '┘');
        return text.toString();
    }

    private String list() {
        int longest = 0;
        for (String heading : headings) {
            longest = Math.max(longest, width(heading));
        }
        StringBuilder text = new StringBuilder();
        for (List<String> row : rows) {
            text.append(text.isEmpty() ? "" : "\n");
            for (int i = 0; i < row.size(); i++) {
                String heading = headings.get(i);
                text.append(heading).append(" ".repeat(longest - width(heading) + 2));
                text.append(row.get(i).strip()).append('\n');
            }
        }
        return text.toString();
    }

    private static int width(String cell) {
        String shown = cell.strip();
        return shown.codePointCount(0, shown.length());
    }

    private static void border(StringBuilder text, int[] widths, char left, char middle, char right) {
        for (int i = 0; i < widths.length; i++) {
            text.append(i == 0 ? left : middle).append("─".repeat(widths[i] + 2));
        }
        text.append(right).append('\n');
    }
}
