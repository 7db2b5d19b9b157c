package io.kvorum.ctl.output;

import io.kvorum.cli.Output;
import io.kvorum.cli.output.Json;
import io.kvorum.cli.output.Table;
import io.kvorum.cli.output.View;
import java.util.List;

/** Generic tabular statistics. */
public final class FiguresView extends View {
    private final List<String> lines;
    private final String json;
    private final Table table;

    /**
     * @param lines the simple format
     * @param json the same data as JSON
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
