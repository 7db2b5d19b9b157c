package io.kvorum.ctl.output;

import io.kvorum.cli.Output;
import io.kvorum.cli.output.Fields;
import io.kvorum.cli.output.Json;
import io.kvorum.cli.output.Table;
import io.kvorum.cli.output.View;
import java.util.List;

/**
 * The responses of several servers: for each, a line (simple), an object (json), a paragraph (fields) or a row (table).
 *
 * @param <A> a response, with its endpoint
 */
abstract class ServersView<A> extends View {
    private final List<A> answers;
    private final String[] headings;

    ServersView(List<A> answers, String... headings) {
        this.answers = answers;
        this.headings = headings;
    }

    /** Writes the fields of one server's JSON object. */
    abstract void json(Json json, A response);

    abstract void fields(Fields fields, A response);

    abstract List<String> row(A response);

    List<A> answers() {
        return answers;
    }

    @Override
    protected void simple(Output out, boolean hex) {
        for (A response : answers) {
            out.line(String.join(", ", row(response)));
        }
    }

    @Override
    protected void json(Json json) {
        json.begin('[');
        for (A response : answers) {
            json.begin('{');
            json(json, response);
            json.end('}');
        }
        json.end(']');
    }

    @Override
    protected boolean fields(Fields fields) {
        for (A response : answers) {
            fields(fields, response);
            fields.blank();
        }
        return true;
    }

    @Override
    protected Table table() {
        Table table = new Table(headings);
        answers.forEach(response -> table.row(row(response)));
        return table;
    }
}
