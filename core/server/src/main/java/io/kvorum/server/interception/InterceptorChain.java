package io.kvorum.server.interception;

import com.google.protobuf.MessageLite;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.engine.call.Filter;
import io.kvorum.engine.call.HeldStream;
import io.kvorum.engine.call.Invocation;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.spi.interceptor.Interceptor;
import io.kvorum.spi.interceptor.Outcome;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The filter that passes calls through the interceptors. The v2 API, which has no RPCs, calls it directly. */
record InterceptorChain(List<Link> links, Function<RequestContext, String> users) implements Filter {
    record Link(String name, Interceptor interceptor) {}

    @Override
    public <Q extends MessageLite, A> void apply(Invocation<Q, A> call) {
        RequestContext context = call.context();
        switch (call.kind()) {
            case UNARY ->
                unary(call.method(), context, call.request(), call.reply(), reply -> call.proceed(context, reply));
            case SERVER_STREAM ->
                serverStream(call.method(), context, call.request(), call.sink(), sink -> call.proceed(context, sink));
            case BIDIRECTIONAL -> {
                HeldStream<Q> client = call.requests();
                InterceptedStream<Q, A> stream = newStream(call.method(), context, call.sink());
                stream.open(call::open);
                client.begin(stream);
            }
        }
    }

    @SuppressWarnings("unchecked") // the method determines the types
    private <Q extends MessageLite, A> InterceptedStream<Q, A> newStream(
            String method, RequestContext context, Sink<A> sink) {
        return method.equals("etcdserverpb.Watch/Watch")
                ? (InterceptedStream<Q, A>) new InterceptedWatch(this, method, context, (Sink<WatchAnswer>) sink)
                : new InterceptedStream<>(this, method, context, sink);
    }

    <A> void unary(
            String method,
            RequestContext context,
            @Nullable Object request,
            Reply<A> reply,
            Consumer<Reply<A>> service) {
        unary(method, context, request, false, reply, service);
    }

    /** @param onDirectory whether the request's path counts as a directory of the v2 API, although the request may not say so */
    <A> void unary(
            String method,
            RequestContext context,
            @Nullable Object request,
            boolean onDirectory,
            Reply<A> reply,
            Consumer<Reply<A>> service) {
        InterceptedCall call = new InterceptedCall(this, method, Call.Kind.UNARY, new GuardedContext(context), request);
        call.onDirectory = onDirectory;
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
        InterceptedCall call =
                new InterceptedCall(this, method, Call.Kind.STREAM, new GuardedContext(context), request);
        call.endOnCancel();
        Sink<A> observed = call.observe(sink);
        call.start(() -> service.accept(observed), observed::fail);
    }
}
