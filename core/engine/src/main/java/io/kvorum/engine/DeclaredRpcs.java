package io.kvorum.engine;

import com.google.protobuf.Message;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;

/**
 * RPCs that are none of etcd's: whoever calls one has what its row wants before the service hears of it. etcd's own services
 * look after that themselves, as most of them look at keys too. Of a row that wants keys only a true token is demanded here.
 */
record DeclaredRpcs(CallGate calls) {
    private static final Set<Rpc<?, ?, ?>> ETCD = Collections.newSetFromMap(new IdentityHashMap<>());

    static {
        ETCD.addAll(CallGate.OWN_RPCS);
    }

    Services judged(Services services) {
        return services.withRpcs(rpc -> ETCD.contains(rpc) ? rpc : judged(rpc));
    }

    <S, Q extends Message, A> Rpc<S, Q, A> judged(Rpc<S, Q, A> rpc) {
        return new Rpc<>(rpc.method(), rpc.service(), rpc.need(), rpc.request(), judgedCall(rpc), rpc.paths());
    }

    private <S, Q extends Message, A> Rpc.Call<S, Q, A> judgedCall(Rpc<S, Q, A> rpc) {
        if (rpc.call() instanceof Rpc.Unary<S, Q, A> unary) {
            return (Rpc.Unary<S, Q, A>) (service, context, request, reply) ->
                    calls.admit(context, rpc.need(), reply, caller -> unary.call(service, context, request, reply));
        }
        if (rpc.call() instanceof Rpc.ServerStream<S, Q, A> stream) {
            return (Rpc.ServerStream<S, Q, A>) (service, context, request, sink) -> calls.streams()
                    .serverStream(
                            context,
                            sink,
                            (call, responses) -> calls.admit(
                                    call,
                                    rpc.need(),
                                    CallGate.refusing(responses),
                                    caller -> stream.call(service, call, request, responses)));
        }
        Rpc.BothWays<S, Q, A> stream = (Rpc.BothWays<S, Q, A>) rpc.call();
        return (Rpc.BothWays<S, Q, A>) (service, context, sink) -> calls.streams()
                .bothWays(context, sink, (call, responses) -> {
                    HeldStream<Q> held = new HeldStream<>(call, responses) {};
                    calls.admit(
                            call,
                            rpc.need(),
                            CallGate.refusing(responses),
                            caller -> held.begin(stream.open(service, call, responses)));
                    return held;
                });
    }
}
