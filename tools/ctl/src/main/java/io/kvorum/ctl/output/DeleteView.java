package io.kvorum.ctl.output;

import io.kvorum.api.etcdserverpb.DeleteRangeResponse;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.cli.Output;
import io.kvorum.cli.output.Fields;
import io.kvorum.cli.output.Json;

/** The output of {@code del} (T101–T103). */
public final class DeleteView extends OperationView<DeleteRangeResponse> {
    public DeleteView(DeleteRangeResponse response) {
        super(response);
    }

    @Override
    protected void simple(Output out, boolean hex) {
        out.line(Long.toString(response.getDeleted()));
        for (KeyValue row : response.getPrevKvsList()) {
            RowText.print(out, hex, row);
        }
    }

    @Override
    void members(Json json) {
        json.header(response.hasHeader(), response.getHeader())
                .number("deleted", response.getDeleted())
                .rows("prev_kvs", response.getPrevKvsList())
                .end('}');
    }

    @Override
    protected boolean fields(Fields fields) {
        fields.header(response.getHeader()).number("Deleted", response.getDeleted());
        for (KeyValue row : response.getPrevKvsList()) {
            fields.row("Prev", row);
        }
        return true;
    }
}
