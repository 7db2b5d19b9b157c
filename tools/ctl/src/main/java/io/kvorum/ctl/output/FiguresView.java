package io.kvorum.ctl.output;

import io.kvorum.ctl.cli.Output;
import java.util.List;

/** Figures in columns with a heading, whatever they are about. */
public final class FiguresView extends View {
    private final List<String> lines;
    private final String json;
    private final Table table;

    /**
     * @param lines for people
     * @param json the same as JSON
     * @param headings of the table
     */
    public FiguresView(List<String> lines, String json, List<String> headings, List<List<String>> rows) {
        this.lines = lines;
        this.json = json;
        this.table = new Table(headings.toArray(String[]::new));
        rows.forEach(table::row);
    }

    @Override
    protected void simple(Output out, boolean hex) {
        lines.forEach(out::line);
    }

    @Override
    protected void json(Json writer) {
        writer.element(json);
    }

    @Override
    protected Table table() {
        return table;
    }
}
