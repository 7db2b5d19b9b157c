package io.kvorum.engine.call;

import com.google.protobuf.MessageLite;
import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.state.access.Caller;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One call on its way through the filters to its handler. It belongs to one filter at a time, which must not use it after passing it on. */
public final class Invocation<Q extends MessageLite, A> {
    final Route<Q, A> route;
    private final List<Filter> filters;
    private final Q request;
    private int position;
    private RequestContext context;
    private Reply<A> reply;
    private @Nullable Sink<A> sink;
    private @Nullable HeldStream<Q> requests;
    Caller caller = Caller.ANONYMOUS;

    Invocation(Route<Q, A> route, List<Filter> filters, RequestContext context, Q request, Reply<A> reply) {
        this.route = route;
        this.filters = filters;
        this.context = context;
        this.request = request;
        this.reply = reply;
    }

    /** As in gRPC, such as {@code etcdserverpb.KV/Put}. */
    public String method() {
        return route.name;
    }

    public Route.Kind kind() {
        return route.kind;
    }

    public RequestContext context() {
        return context;
    }

    /** Anonymous until {@link Identification} has checked the credentials. */
    public Caller caller() {
        return caller;
    }

    /** Empty for a bidirectional stream. */
    public Q request() {
        return request;
    }

    /** The reply of a stream can only fail it. */
    public Reply<A> reply() {
        return reply;
    }

    /** Only for streams. */
    public Sink<A> sink() {
        return Objects.requireNonNull(sink);
    }

    /** Only for bidirectional streams. It keeps the client's requests until the handler {@linkplain HeldStream#begin begins} it. */
    public HeldStream<Q> requests() {
        return Objects.requireNonNull(requests);
    }

    /** Runs the next filter, or the handler. */
    public void proceed() {
        if (position < filters.size()) {
            filters.get(position++).apply(this);
        } else {
            route.handler.accept(this);
        }
    }

    /** Passes a unary call on with another context or reply. */
    public void proceed(RequestContext nextContext, Reply<A> nextReply) {
        context = nextContext;
        reply = nextReply;
        proceed();
    }

    /** Passes a stream on with another context or sink. */
    public void proceed(RequestContext nextContext, Sink<A> nextSink) {
        sink = nextSink;
        proceed(nextContext, Refusals.of(nextSink));
    }

    /** Passes a bidirectional stream on for a filter that handles the {@link #requests} itself, and returns where to send them. */
    public ClientStream<Q> open(Sink<A> nextSink) {
        return open(new HeldStream<>(context, nextSink), nextSink);
    }

    <S extends HeldStream<Q>> S open(S held, Sink<A> nextSink) {
        requests = held;
        proceed(context, nextSink);
        return held;
    }
}
