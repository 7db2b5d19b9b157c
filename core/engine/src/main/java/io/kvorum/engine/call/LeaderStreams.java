package io.kvorum.engine.call;

import com.google.protobuf.MessageLite;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.engine.progress.Condition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Ends the streams that require a leader when this member has lost its leader (R188) or lags behind its cluster, so that their clients
 * move to another member. Any thread.
 */
public final class LeaderStreams implements Filter {
    private final Supplier<Condition> condition;

    /** Guarded by itself. In the order of arrival, so that a stream ends before the inner watches that serve it. */
    private final Map<Invocation<?, ?>, Open> open = new LinkedHashMap<>();

    /** @param suffersFromLag asked at each tick while this member lags */
    private record Open(EndableStream<?> stream, BooleanSupplier suffersFromLag) {}

    public LeaderStreams(Supplier<Condition> condition) {
        this.condition = condition;
    }

    @Override
    public <Q extends MessageLite, A> void apply(Invocation<Q, A> call) {
        RequestContext context = call.context();
        if (call.kind() == Route.Kind.UNARY || !context.requireLeader()) {
            call.proceed();
            return;
        }
        EndableStream<A> stream = new EndableStream<>(context, call.sink(), error -> remove(call));
        synchronized (open) {
            open.put(
                    call,
                    new Open(stream, call.route.forwarded ? waitsForLeader(stream, call.requests()) : () -> true));
        }
        context.onCancel(() -> {
            remove(call);
            stream.cancel();
        });
        if (!call.route.forwarded && condition.get().lagging()) {
            stream.end(ErrorCode.MEMBER_LAGGING.exception());
        }
        if (call.kind() == Route.Kind.BIDIRECTIONAL) {
            HeldStream<Q> requests = call.requests();
            requests.onClose(() -> remove(call));
            stream.onCancel(() -> context.homeExecutor().execute(requests::close));
        }
        call.proceed(stream, stream);
    }

    /**
     * A lagging member can usually serve a stream whose requests it forwards, and ends it only if a request has waited for a whole tick.
     * Otherwise etcd's Go client can lose its leases: it rotates all calls through the endpoints, so in an application with a regular
     * rhythm, each new stream can go to the same member.
     */
    private static BooleanSupplier waitsForLeader(EndableStream<?> stream, HeldStream<?> requests) {
        AtomicLong requestsAtLastTick = new AtomicLong();
        return () -> stream.responses() < requestsAtLastTick.getAndSet(requests.requests());
    }

    private void remove(Invocation<?, ?> call) {
        synchronized (open) {
            open.remove(call);
        }
    }

    /** Called at each tick of the monitor. */
    public void onCondition(Condition now) {
        if (now.leaderLost() || now.lagging()) {
            KvorumException reason =
                    now.leaderLost() ? ErrorCode.NO_LEADER.exception() : ErrorCode.MEMBER_LAGGING.exception();
            List<Open> streams;
            synchronized (open) {
                streams = List.copyOf(open.values());
            }
            for (Open each : streams) {
                if (now.leaderLost() || each.suffersFromLag().getAsBoolean()) {
                    each.stream().end(reason);
                }
            }
        }
    }
}
