package io.kvorum.transport.grpc;

import io.kvorum.api.ClientStream;
import io.kvorum.api.Sink;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import java.util.function.Consumer;

/** The client's side of a stream with one request, which begins when the client has said all. */
final class SingleRequest<Q> implements ClientStream<Q> {
    private final Consumer<Q> method;
    private final Sink<?> sink;
    private Q request;

    SingleRequest(Consumer<Q> method, Sink<?> sink) {
        this.method = method;
        this.sink = sink;
    }

    @Override
    public void request(Q next) {
        if (request == null) {
            request = next;
        } else {
            sink.fail(KvorumException.withText(
                    StatusCode.INTERNAL, "received more than one request for a server-streaming call", Retry.NEVER));
        }
    }

    @Override
    public void halfClose() {
        if (request == null) {
            sink.fail(KvorumException.withText(
                    StatusCode.INTERNAL, "received no request for a server-streaming call", Retry.NEVER));
        } else {
            method.accept(request);
        }
    }

    @Override
    public void close() {
        // The service learns of the end by the context's cancellation, or made the end itself.
    }
}
