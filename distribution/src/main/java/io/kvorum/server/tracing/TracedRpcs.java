package io.kvorum.server.tracing;

import com.google.protobuf.Descriptors.MethodDescriptor;
import com.google.protobuf.Message;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.v2.KeysV2;
import io.kvorum.server.clients.ServiceInterceptor;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.TracerProvider;

/** Puts a span around each call, from its arrival to its end. */
public record TracedRpcs(Tracer tracer) implements ServiceInterceptor {
    /** @param spans who gets the spans */
    public TracedRpcs(TracerProvider spans) {
        this(spans.get("io.kvorum.server"));
    }

    @Override
    public KeysV2 intercept(KeysV2 keys) {
        return new TracedKeysV2(keys, tracer);
    }

    @Override
    public <S, Q extends Message, A> Rpc<S, Q, A> intercept(Rpc<S, Q, A> rpc) {
        MethodDescriptor method = rpc.method();
        return rpc.withCall(traced(
                rpc.call(), new CallSpans(tracer, "grpc", method.getService().getFullName(), method.getName())));
    }

    private static <S, Q extends Message, A> Rpc.Call<S, Q, A> traced(Rpc.Call<S, Q, A> call, CallSpans spans) {
        if (call instanceof Rpc.Unary<S, Q, A> unary) {
            Rpc.Unary<S, Q, A> traced = (service, context, request, reply) ->
                    unary.call(service, context, request, spans.begin(context, reply));
            return traced;
        }
        if (call instanceof Rpc.ServerStream<S, Q, A> stream) {
            Rpc.ServerStream<S, Q, A> traced = (service, context, request, sink) ->
                    stream.call(service, context, request, spans.begin(context, sink));
            return traced;
        }
        Rpc.BothWays<S, Q, A> stream = (Rpc.BothWays<S, Q, A>) call;
        Rpc.BothWays<S, Q, A> traced =
                (service, context, sink) -> stream.open(service, context, spans.begin(context, sink));
        return traced;
    }
}
