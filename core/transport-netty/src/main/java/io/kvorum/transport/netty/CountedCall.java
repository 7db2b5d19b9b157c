package io.kvorum.transport.netty;

import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.StatusCode;
import io.kvorum.spi.runtime.Clock;
import java.util.concurrent.atomic.AtomicBoolean;

/** Counts a call of another protocol in the gRPC metrics, as etcd does for its JSON gateway. Thread-safe. */
public final class CountedCall {
    private final MethodMetrics metrics;
    private final long begun;
    private final AtomicBoolean handled = new AtomicBoolean();

    private CountedCall(MethodMetrics metrics) {
        this.metrics = metrics;
        this.begun = metrics.started();
    }

    /** Counts the start now, and the end if the call is cancelled or times out before it has another outcome. */
    public static CountedCall start(MethodMetrics metrics, RequestContext context, Clock clock) {
        CountedCall call = new CountedCall(metrics);
        context.onCancel(() -> call.handled(
                clock.nanoseconds() >= context.deadlineNanos() ? StatusCode.DEADLINE_EXCEEDED : StatusCode.CANCELED));
        return call;
    }

    public void received() {
        metrics.received();
    }

    public void sent() {
        metrics.sent();
    }

    /** Only the first outcome counts. */
    public void handled(StatusCode status) {
        if (!handled.getAndSet(true)) {
            metrics.handled(status, begun);
        }
    }

    /** Counts the outcome of a unary call, and passes it on. */
    public <A> Reply<A> counting(Reply<A> reply) {
        return Reply.of(
                response -> {
                    sent();
                    handled(StatusCode.OK);
                    reply.complete(response);
                },
                failure -> {
                    handled(failure.status());
                    reply.fail(failure);
                });
    }
}
