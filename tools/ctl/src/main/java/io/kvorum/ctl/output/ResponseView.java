package io.kvorum.ctl.output;

import com.google.protobuf.MessageLite;
import io.kvorum.cli.output.View;

/**
 * The output of one response, whose protobuf format is the response itself.
 *
 * @param <R> the type of the response
 */
abstract class ResponseView<R extends MessageLite> extends View {
    final R response;

    ResponseView(R response) {
        this.response = response;
    }

    @Override
    protected MessageLite message() {
        return response;
    }
}
