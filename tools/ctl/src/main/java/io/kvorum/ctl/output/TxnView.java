package io.kvorum.ctl.output;

import io.kvorum.api.etcdserverpb.ResponseOp;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.cli.Output;
import io.kvorum.cli.output.Fields;
import io.kvorum.cli.output.Json;

/** The output of {@code txn} (T116–T119). */
public final class TxnView extends ResponseView<TxnResponse> {
    public TxnView(TxnResponse response) {
        super(response);
    }

    @Override
    protected void simple(Output out, boolean hex) {
        out.line(response.getSucceeded() ? "SUCCESS" : "FAILURE");
        for (ResponseOp part : response.getResponsesList()) {
            out.print("\n");
            view(part).simple(out, hex);
        }
    }

    @Override
    protected void json(Json json) {
        json.begin('{').header(response.hasHeader(), response.getHeader()).truth("succeeded", response.getSucceeded());
        if (response.getResponsesCount() > 0) {
            json.begin("responses", '[');
            for (ResponseOp part : response.getResponsesList()) {
                json.begin('{').begin("Response", '{');
                part(json, part);
                json.end('}').end('}');
            }
            json.end(']');
        }
        json.end('}');
    }

    private static void part(Json json, ResponseOp part) {
        if (part.hasResponseRange()) {
            new RangeView(part.getResponseRange(), false).members(json.begin("response_range", '{'));
        } else if (part.hasResponsePut()) {
            new PutView(part.getResponsePut()).members(json.begin("response_put", '{'));
        } else if (part.hasResponseDeleteRange()) {
            new DeleteView(part.getResponseDeleteRange()).members(json.begin("response_delete_range", '{'));
        }
    }

    /** The input of {@code txn} cannot express a nested transaction. */
    private static OperationView<?> view(ResponseOp part) {
        if (part.hasResponseRange()) {
            return new RangeView(part.getResponseRange(), false);
        }
        return part.hasResponsePut()
                ? new PutView(part.getResponsePut())
                : new DeleteView(part.getResponseDeleteRange());
    }

    @Override
    protected boolean fields(Fields fields) {
        fields.header(response.getHeader()).line("Succeeded", Boolean.toString(response.getSucceeded()));
        for (ResponseOp part : response.getResponsesList()) {
            view(part).fields(fields);
        }
        return true;
    }
}
