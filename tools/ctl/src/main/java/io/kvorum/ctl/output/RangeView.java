package io.kvorum.ctl.output;

import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.cli.Output;
import io.kvorum.cli.output.Fields;
import io.kvorum.cli.output.Json;

/** The output of {@code get} (T81–T84). */
public final class RangeView extends OperationView<RangeResponse> {
    private final Iterable<KeyValue> rows;
    private final boolean valuesOnly;

    /**
     * @param valuesOnly whether the simple format leaves the keys out
     */
    public RangeView(RangeResponse response, boolean valuesOnly) {
        this(response, response.getKvsList(), valuesOnly);
    }

    /** For a response whose key-values are kept apart from it, because they may not fit in memory. */
    public RangeView(RangeResponse response, Iterable<KeyValue> rows, boolean valuesOnly) {
        super(response);
        this.rows = rows;
        this.valuesOnly = valuesOnly;
    }

    @Override
    protected void simple(Output out, boolean hex) {
        for (KeyValue row : rows) {
            if (valuesOnly) {
                RowText.line(out, hex, row.getValue());
            } else {
                RowText.print(out, hex, row);
            }
        }
    }

    @Override
    void members(Json json) {
        json.header(response.hasHeader(), response.getHeader())
                .rows("kvs", rows)
                .truth("more", response.getMore())
                .number("count", response.getCount())
                .end('}');
    }

    @Override
    protected boolean fields(Fields fields) {
        fields.header(response.getHeader());
        for (KeyValue row : rows) {
            fields.row("", row);
        }
        fields.line("More", Boolean.toString(response.getMore())).number("Count", response.getCount());
        return true;
    }

    @Override
    protected boolean protobuf(Output out) {
        // Protobuf parses concatenated messages as one merged message, so the parts can be written separately.
        if (response.hasHeader()) {
            out.print(RangeResponse.newBuilder()
                    .setHeader(response.getHeader())
                    .build()
                    .toByteArray());
        }
        for (KeyValue row : rows) {
            out.print(RangeResponse.newBuilder().addKvs(row).build().toByteArray());
        }
        out.print(response.toBuilder().clearHeader().clearKvs().build().toByteArray());
        return true;
    }
}
