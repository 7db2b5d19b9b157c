package io.kvorum.ctl.output;

import com.google.protobuf.MessageLite;
import io.kvorum.cli.Output;
import io.kvorum.cli.output.Fields;
import io.kvorum.cli.output.Json;

/** A response that can be part of a transaction. The methods are declared again so that {@link TxnView} can call them. */
abstract class OperationView<R extends MessageLite> extends ResponseView<R> {
    OperationView(R response) {
        super(response);
    }

    /** Writes the fields into the open object, and closes it. */
    abstract void members(Json json);

    @Override
    protected void json(Json json) {
        members(json.begin('{'));
    }

    @Override
    protected abstract void simple(Output out, boolean hex);

    @Override
    protected abstract boolean fields(Fields fields);
}
