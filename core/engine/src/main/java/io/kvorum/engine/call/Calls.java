package io.kvorum.engine.call;

import com.google.protobuf.Message;
import com.google.protobuf.MessageLite;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.rpc.EtcdRpcs;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.Services;
import java.util.List;
import java.util.stream.Stream;

/** The only way to the handlers of RPCs, for transports, embedding programs and other services alike. Immutable. */
public final class Calls {
    private final List<Filter> filters;
    private final List<Routes.Row<?, ?>> rows;

    /** @param filters in the order in which they see a call */
    public Calls(List<Filter> filters) {
        this(filters, List.of());
    }

    private Calls(List<Filter> filters, List<Routes.Row<?, ?>> rows) {
        this.filters = List.copyOf(filters);
        this.rows = rows;
    }

    /** The same with further RPCs. */
    public Calls with(Routes more) {
        return new Calls(
                filters, Stream.concat(rows.stream(), more.rows.stream()).toList());
    }

    /** The same with another filter in front of the others. */
    public Calls behind(Filter first) {
        return new Calls(Stream.concat(Stream.of(first), filters.stream()).toList(), rows);
    }

    /** The RPCs as callers see them. Neither the typed interfaces nor the rows lead past the filters. */
    public Services.Builder services() {
        Services.Builder services = Services.builder().add(Calls.class, this);
        List<Routes.Row<?, ?>> etcd = rows.stream().filter(Calls::isEtcd).toList();
        EtcdFacade facade = new EtcdFacade(this, etcd);
        etcd.stream().map(row -> row.rpc().service()).distinct().forEach(type -> add(services, type, facade));
        rows.stream().filter(row -> !isEtcd(row)).forEach(row -> services.declare(entry(row)));
        return services;
    }

    private static boolean isEtcd(Routes.Row<?, ?> row) {
        return EtcdRpcs.ALL.contains(row.rpc());
    }

    private static <S> void add(Services.Builder services, Class<S> type, EtcdFacade facade) {
        services.add(type, type.cast(facade));
    }

    private static <Q extends Message, A> Rpc<Calls, Q, A> entry(Routes.Row<Q, A> row) {
        Route<Q, A> route = row.route();
        Rpc<?, Q, A> rpc = row.rpc();
        Rpc.Call<Calls, Q, A> call = switch (route.kind) {
            case UNARY ->
                (Rpc.Unary<Calls, Q, A>)
                        (calls, context, request, reply) -> calls.unary(route, context, request, reply);
            case SERVER_STREAM ->
                (Rpc.ServerStream<Calls, Q, A>) (calls, context, request, sink) ->
                        calls.stream(route, context, request, sink).proceed(context, sink);
            case BIDIRECTIONAL ->
                (Rpc.BothWays<Calls, Q, A>) (calls, context, sink) ->
                        calls.stream(route, context, rpc.request(), sink).open(sink);
        };
        return new Rpc<>(rpc.method(), Calls.class, route.need, rpc.request(), call, rpc.paths());
    }

    public <Q extends MessageLite, A> void unary(Route<Q, A> route, RequestContext context, Q request, Reply<A> reply) {
        new Invocation<>(route, filters, context, request, reply).proceed();
    }

    <Q extends MessageLite, A> Invocation<Q, A> stream(
            Route<Q, A> route, RequestContext context, Q request, Sink<A> sink) {
        return new Invocation<>(route, filters, context, request, Refusals.of(sink));
    }
}
