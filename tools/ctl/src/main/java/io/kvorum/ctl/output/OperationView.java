package io.kvorum.ctl.output;

import io.kvorum.cli.Output;
import io.kvorum.cli.output.Fields;
import io.kvorum.cli.output.View;

/** A response that can be part of a transaction. The methods are declared again so that {@link TxnView} can call them. */
abstract class OperationView extends View {
    @Override
    protected abstract void simple(Output out, boolean hex);

    @Override
    protected abstract boolean fields(Fields fields);
}
