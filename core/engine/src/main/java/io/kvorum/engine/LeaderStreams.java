package io.kvorum.engine;

import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.engine.progress.Condition;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Ends the streams that require a leader when this member has lost its leader (R188) or lags behind its cluster, so that their clients
 * move to another member. Every streaming RPC starts here, with the context and the sink that this class passes on. Any thread.
 */
final class LeaderStreams {
    private final Supplier<Condition> condition;

    /**
     * Guarded by itself. In the order of arrival, so that a stream ends before the inner watches that serve it. The value is asked at each
     * tick while this member lags, and tells whether the stream suffers from that.
     */
    private final Map<EndableStream<?>, BooleanSupplier> open = new LinkedHashMap<>();

    LeaderStreams(Supplier<Condition> condition) {
        this.condition = condition;
    }

    <A> void serverStream(RequestContext context, Sink<A> sink, BiConsumer<RequestContext, Sink<A>> service) {
        if (context.requireLeader()) {
            EndableStream<A> stream = add(context, sink, () -> true);
            endIfLagging(stream);
            service.accept(stream, stream);
        } else {
            service.accept(context, sink);
        }
    }

    <A, S extends HeldStream<?>> S bothWays(
            RequestContext context, Sink<A> sink, BiFunction<RequestContext, Sink<A>, S> service) {
        if (!context.requireLeader()) {
            return service.apply(context, sink);
        }
        EndableStream<A> stream = add(context, sink, () -> true);
        endIfLagging(stream);
        return serve(context, stream, service);
    }

    /**
     * For a stream with one response from the leader per request. A lagging member can usually serve it, and ends it only if a request
     * has waited for a whole tick. Otherwise etcd's Go client can lose its leases: it rotates all calls through the endpoints, so in
     * an application with a regular rhythm, each new stream can go to the same member.
     */
    <A, S extends HeldStream<?>> S forwarded(
            RequestContext context, Sink<A> sink, BiFunction<RequestContext, Sink<A>, S> service) {
        if (!context.requireLeader()) {
            return service.apply(context, sink);
        }
        EndableStream<A> stream = add(context, sink, () -> false);
        S requests = serve(context, stream, service);
        AtomicLong requestsAtLastTick = new AtomicLong();
        synchronized (open) {
            open.replace(stream, () -> stream.responses() < requestsAtLastTick.getAndSet(requests.requests()));
        }
        return requests;
    }

    private <A, S extends HeldStream<?>> S serve(
            RequestContext context, EndableStream<A> stream, BiFunction<RequestContext, Sink<A>, S> service) {
        S requests = service.apply(stream, stream);
        requests.onClose(stream::release);
        stream.onCancel(() -> context.homeExecutor().execute(requests::close));
        return requests;
    }

    private <A> EndableStream<A> add(RequestContext context, Sink<A> sink, BooleanSupplier suffersFromLag) {
        EndableStream<A> stream = new EndableStream<>(context, sink, this::remove);
        synchronized (open) {
            open.put(stream, suffersFromLag);
        }
        stream.start();
        return stream;
    }

    private void endIfLagging(EndableStream<?> stream) {
        if (condition.get().lagging()) {
            stream.end(ErrorCode.MEMBER_LAGGING.exception());
        }
    }

    private void remove(EndableStream<?> stream) {
        synchronized (open) {
            open.remove(stream);
        }
    }

    /** Called at each tick of the monitor. */
    void onCondition(Condition now) {
        if (now.leaderLost() || now.lagging()) {
            KvorumException reason =
                    now.leaderLost() ? ErrorCode.NO_LEADER.exception() : ErrorCode.MEMBER_LAGGING.exception();
            Map<EndableStream<?>, BooleanSupplier> streams;
            synchronized (open) {
                streams = new LinkedHashMap<>(open);
            }
            streams.forEach((stream, suffersFromLag) -> {
                if (now.leaderLost() || suffersFromLag.getAsBoolean()) {
                    stream.end(reason);
                }
            });
        }
    }
}
