package io.kvorum.engine;

import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.engine.progress.Condition;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Ends the streams that require a leader when this member has lost its leader (R188) or lags behind its cluster, so that their clients
 * move to another member. Every streaming RPC starts here, with the context and the sink that this class passes on. Any thread.
 */
final class LeaderStreams {
    private final Supplier<Condition> condition;

    /** Guarded by itself. In the order of arrival, so that a stream ends before the inner watches that serve it. */
    private final Set<EndableStream<?>> open = new LinkedHashSet<>();

    LeaderStreams(Supplier<Condition> condition) {
        this.condition = condition;
    }

    <A> void serverStream(RequestContext context, Sink<A> sink, BiConsumer<RequestContext, Sink<A>> service) {
        if (context.requireLeader()) {
            EndableStream<A> stream = add(context, sink);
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
        EndableStream<A> stream = add(context, sink);
        S requests = service.apply(stream, stream);
        requests.onClose(stream::release);
        stream.onCancel(() -> context.homeExecutor().execute(requests::close));
        return requests;
    }

    private <A> EndableStream<A> add(RequestContext context, Sink<A> sink) {
        EndableStream<A> stream = new EndableStream<>(context, sink, this::remove);
        synchronized (open) {
            open.add(stream);
        }
        stream.start();
        if (condition.get().lagging()) {
            stream.end(ErrorCode.MEMBER_LAGGING.exception());
        }
        return stream;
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
            List<EndableStream<?>> streams;
            synchronized (open) {
                streams = List.copyOf(open);
            }
            streams.forEach(stream -> stream.end(reason));
        }
    }
}
