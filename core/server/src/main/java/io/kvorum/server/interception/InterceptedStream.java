package io.kvorum.server.interception;

import com.google.protobuf.MessageLite;
import io.kvorum.api.ClientStream;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.engine.call.EndableStream;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.spi.interceptor.Outcome;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A bidirectional stream whose opening and requests pass the interceptors one at a time, in order.
 *
 * <p>While an interceptor has not decided, the stream has no demand. Requests that arrive anyway are queued and charged
 * to the call's memory. Decisions come from any thread, so all state changes run through {@link #serially}.
 */
class InterceptedStream<Q extends MessageLite, A> implements ClientStream<Q> {
    /** Estimated heap of a waiting request, besides its serialized size. */
    private static final int REQUEST_BYTES = 256;

    private final InterceptorChain chain;
    private final String method;
    private final RequestContext context;
    private final GuardedContext guarded;
    private final InterceptedCall opening;
    private final EndableStream<A> sink;

    private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
    private final AtomicInteger taskCount = new AtomicInteger();
    private final Queue<Q> waiting = new ArrayDeque<>();
    private boolean halfClosed;
    private boolean closed;

    /** Whether the opening or a request is with the interceptors. */
    private volatile boolean deciding = true;

    private final AtomicBoolean demandAwaited = new AtomicBoolean();
    private volatile Runnable demandSignal = () -> {};
    private volatile @Nullable ClientStream<Q> service;

    InterceptedStream(InterceptorChain chain, String method, RequestContext context, Sink<A> client) {
        this.chain = chain;
        this.method = method;
        this.context = context;
        this.guarded = new GuardedContext(context);
        this.opening = new InterceptedCall(chain, method, Call.Kind.STREAM, guarded, null);
        this.sink = opening.observe(client);
    }

    /** Opens the service's stream if the interceptors proceed. Called once, before the transport gets this stream. */
    final void open(Function<Sink<A>, ClientStream<Q>> opener) {
        opening.endOnCancel();
        opening.start(
                () -> resume(() -> {
                    if (!closed) {
                        ClientStream<Q> opened = opener.apply(sink);
                        opened.onDemand(() -> demandSignal.run());
                        service = opened;
                    }
                }),
                error -> resume(() -> fail(error)));
    }

    @Override
    public final void request(Q request) {
        serially(() -> {
            if (closed || halfClosed || sink.hasEnded()) {
                return;
            }
            if (!deciding) {
                intercept(request);
            } else if (context.memory().take(cost(request))) {
                waiting.add(request);
            } else {
                fail(KvorumException.withText(
                        StatusCode.RESOURCE_EXHAUSTED,
                        "too many requests on this stream are waiting for an interceptor; send them more slowly",
                        Retry.SAFE));
            }
        });
    }

    private static long cost(MessageLite request) {
        return (long) REQUEST_BYTES + request.getSerializedSize();
    }

    private void intercept(Q request) {
        deciding = true;
        InterceptedCall call = new InterceptedCall(chain, method, Call.Kind.STREAM_REQUEST, guarded, request);
        call.start(
                () -> resume(() -> {
                    call.end(closed ? Outcome.failure(ErrorCode.CONTEXT_CANCELED.exception()) : Outcome.success());
                    accepted(request);
                }),
                error -> resume(() -> {
                    call.end(Outcome.failure(error));
                    refused(request, error);
                }));
    }

    void accepted(Q request) {
        forward(request);
    }

    void refused(Q request, KvorumException error) {
        fail(error);
    }

    final void forward(Q request) {
        ClientStream<Q> target = service;
        if (target != null) {
            target.request(request);
        }
    }

    /** Carries out a decision, then continues with what the client has sent meanwhile. */
    private void resume(Runnable decision) {
        serially(() -> {
            decision.run();
            Q next = waiting.poll();
            if (next != null) {
                context.memory().give(cost(next));
                intercept(next);
                return;
            }
            deciding = false;
            forwardHalfClose();
        });
    }

    @Override
    public final void halfClose() {
        serially(() -> {
            halfClosed = true;
            forwardHalfClose();
        });
    }

    private void forwardHalfClose() {
        ClientStream<Q> target = service;
        if (halfClosed && !deciding && target != null) {
            target.halfClose();
        }
    }

    @Override
    public final void close() {
        serially(() -> {
            KvorumException cancelled = ErrorCode.CONTEXT_CANCELED.exception();
            opening.end(Outcome.failure(cancelled));
            if (!closed && service == null) {
                sink.fail(cancelled);
            }
            closeService();
        });
    }

    private void fail(KvorumException error) {
        sink.fail(error);
        closeService();
    }

    private void closeService() {
        closed = true;
        waiting.forEach(request -> context.memory().give(cost(request)));
        waiting.clear();
        ClientStream<Q> target = service;
        service = null;
        if (target != null) {
            target.close();
        }
    }

    @Override
    public final boolean hasDemand() {
        if (isBusy()) {
            demandAwaited.set(true);
            if (isBusy()) { // The decision may have come before the flag was set.
                return false;
            }
        }
        ClientStream<Q> target = service;
        return target == null || target.hasDemand();
    }

    /** The order of the reads matters, because a running task may start the next decision. */
    private boolean isBusy() {
        return taskCount.get() > 0 || deciding;
    }

    @Override
    public final void onDemand(Runnable signal) {
        demandSignal = signal;
    }

    /** Runs the task on this thread, or leaves it to the thread that is already running tasks. Holds no lock meanwhile. */
    private void serially(Runnable task) {
        tasks.add(task);
        if (taskCount.getAndIncrement() > 0) {
            return;
        }
        do {
            try {
                tasks.remove().run();
            } catch (RuntimeException failure) {
                fail(opening.serviceFailed(failure));
            }
        } while (taskCount.decrementAndGet() > 0);
        if (!deciding && demandAwaited.getAndSet(false)) {
            demandSignal.run();
        }
    }
}
