package io.kvorum.server.interception;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.interceptor.Outcome;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Passes calls with at most one request through the interceptors. {@link InterceptedStream} handles bidirectional streams. */
record InterceptorChain(List<Link> links, Function<RequestContext, String> users) {
    record Link(String name, Interceptor interceptor) {}

    <A> void unary(
            String method,
            RequestContext context,
            @Nullable Object request,
            Reply<A> reply,
            Consumer<Reply<A>> service) {
        InterceptedCall call = new InterceptedCall(this, method, Call.Kind.UNARY, context, request);
        Reply<A> observed = Reply.of(
                response -> {
                    call.end(Outcome.success(response));
                    reply.complete(response);
                },
                error -> {
                    call.end(Outcome.failure(error));
                    reply.fail(error);
                });
        call.start(() -> service.accept(observed), observed::fail);
    }

    <A> void serverStream(
            String method, RequestContext context, Object request, Sink<A> sink, Consumer<Sink<A>> service) {
        InterceptedCall call = new InterceptedCall(this, method, Call.Kind.STREAM, context, request);
        call.endOnCancel();
        Sink<A> observed = new ObservedSink<>(call, sink);
        call.start(() -> service.accept(observed), observed::fail);
    }
}
