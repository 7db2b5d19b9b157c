package io.kvorum.ctl.output;

import io.kvorum.api.etcdserverpb.PutResponse;
import io.kvorum.cli.Output;
import io.kvorum.cli.output.Fields;
import io.kvorum.cli.output.Json;

/** The output of {@code put} (T61–T63). */
public final class PutView extends OperationView<PutResponse> {
    public PutView(PutResponse response) {
        super(response);
    }

    @Override
    protected void simple(Output out, boolean hex) {
        out.line("OK");
        if (response.hasPrevKv()) {
            RowText.print(out, hex, response.getPrevKv());
        }
    }

    @Override
    void members(Json json) {
        json.header(response.hasHeader(), response.getHeader());
        if (response.hasPrevKv()) {
            json.begin("prev_kv", '{').row(response.getPrevKv());
        }
        json.end('}');
    }

    @Override
    protected boolean fields(Fields fields) {
        fields.header(response.getHeader());
        if (response.hasPrevKv()) {
            fields.row("Prev", response.getPrevKv());
        }
        return true;
    }
}
