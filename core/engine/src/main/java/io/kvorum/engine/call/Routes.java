package io.kvorum.engine.call;

import com.google.protobuf.Message;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.rpc.EtcdRpcs;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.engine.admission.Proposals;
import io.kvorum.state.access.Caller;
import io.kvorum.state.command.Operation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/** Collects the routes of RPCs. etcd's RPCs are named by their kind and the type of their request. For one thread. */
public final class Routes {
    record Row<Q extends Message, A>(Rpc<?, Q, A> rpc, Route<Q, A> route) {}

    /** Handles a call that has passed the filters. {@code R} is its reply or its sink. */
    @FunctionalInterface
    public interface Handler<Q, R> {
        void handle(RequestContext context, Caller caller, Q request, R responses);
    }

    final List<Row<?, ?>> rows = new ArrayList<>();

    public <Q extends Message, A> Route<Q, A> unary(Class<Q> request, Handler<Q, Reply<A>> handler) {
        return add(
                Routes.<Q, A>etcd(Route.Kind.UNARY, request),
                call -> handler.handle(call.context(), call.caller(), call.request(), call.reply()));
    }

    /** For a unary RPC whose request goes into the log as it is. */
    public <Q extends Message, A> Route<Q, A> proposed(Class<Q> type, Operation<Q, A> operation, Proposals proposals) {
        return unary(
                type,
                (context, caller, request, reply) -> proposals.propose(context, caller, operation, request, reply));
    }

    public <Q extends Message, A> Route<Q, A> serverStream(Class<Q> request, Handler<Q, Sink<A>> handler) {
        return add(
                Routes.<Q, A>etcd(Route.Kind.SERVER_STREAM, request),
                call -> handler.handle(call.context(), call.caller(), call.request(), call.sink()));
    }

    public <Q extends Message, A> Route<Q, A> bidirectional(
            Class<Q> request, BiFunction<RequestContext, Sink<A>, ClientStream<Q>> handler) {
        return add(
                Routes.<Q, A>etcd(Route.Kind.BIDIRECTIONAL, request),
                call -> call.requests().begin(handler.apply(call.context(), call.sink())));
    }

    /** Routes an RPC to its method of an object that needs no {@link Caller}. */
    public <S, Q extends Message, A> Route<Q, A> bind(Rpc<S, Q, A> rpc, Object implementation) {
        S service = rpc.service().cast(implementation);
        return add(rpc, call -> {
            if (rpc.call() instanceof Rpc.Unary<S, Q, A> unary) {
                unary.call(service, call.context(), call.request(), call.reply());
            } else if (rpc.call() instanceof Rpc.ServerStream<S, Q, A> stream) {
                stream.call(service, call.context(), call.request(), call.sink());
            } else if (rpc.call() instanceof Rpc.BothWays<S, Q, A> stream) {
                call.requests().begin(stream.open(service, call.context(), call.sink()));
            }
        });
    }

    public <Q extends Message, A> Route<Q, A> add(Rpc<?, Q, A> rpc, Consumer<Invocation<Q, A>> handler) {
        Route<Q, A> route = new Route<>(rpc.fullName(), kindOf(rpc), rpc.need(), handler);
        rows.add(new Row<>(rpc, route));
        return route;
    }

    public void forEach(Consumer<Route<?, ?>> action) {
        rows.forEach(row -> action.accept(row.route()));
    }

    private static Route.Kind kindOf(Rpc<?, ?, ?> rpc) {
        if (rpc.call() instanceof Rpc.Unary) {
            return Route.Kind.UNARY;
        }
        return rpc.call() instanceof Rpc.ServerStream ? Route.Kind.SERVER_STREAM : Route.Kind.BIDIRECTIONAL;
    }

    @SuppressWarnings("unchecked") // the handler's response must have the type of the RPC's method
    private static <Q extends Message, A> Rpc<?, Q, A> etcd(Route.Kind kind, Class<Q> request) {
        for (Rpc<?, ?, ?> rpc : EtcdRpcs.ALL) {
            if (kindOf(rpc) == kind && request.isInstance(rpc.request())) {
                return (Rpc<?, Q, A>) rpc;
            }
        }
        throw new IllegalArgumentException("etcd has no " + kind + " RPC for " + request.getName());
    }
}
