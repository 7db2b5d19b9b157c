package io.kvorum.transport.netty;

import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.spi.client.ClientCall;
import io.kvorum.spi.client.Connection;
import io.kvorum.spi.client.ConnectionHandler;
import io.kvorum.spi.runtime.Cancellable;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs a plug-in's handler on one datagram, until nothing is pending. Event loop only, except for tasks and timers. */
final class DatagramConnection implements Connection {
    private final DatagramListener listener;
    private final InetSocketAddress sender;
    private final HandlerCalls caller;
    private final long deadlineNanos;
    private final Set<ClientCall> calls = new HashSet<>();
    private final Set<Future<?>> timers = ConcurrentHashMap.newKeySet();
    private ConnectionHandler handler;
    private boolean closing;
    private volatile boolean ended;

    DatagramConnection(DatagramListener listener, InetSocketAddress sender, HandlerCalls caller, long deadlineNanos) {
        this.listener = listener;
        this.sender = sender;
        this.caller = caller;
        this.deadlineNanos = deadlineNanos;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    void start(Function<Connection, ConnectionHandler> handlers, ByteBuffer datagram) {
        listener.guard(this, () -> handler = handlers.apply(this));
        handle(() -> handler.onBytes(datagram));
    }

    @Override
    public <S> S service(Class<S> type) {
        return caller.service(type);
    }

    @Override
    public void useToken(String token) {
        caller.useToken(token);
    }

    @Override
    public void useOwnIdentity() {
        caller.useOwnIdentity();
    }

    @Override
    public <Q, R> void call(UnaryMethod<Q, R> method, Q request, Consumer<R> onResponse) {
        requireEventLoop();
        if (ended) {
            return;
        }
        ClientCall call = caller.create(deadlineNanos);
        calls.add(call);
        Reply<R> reply = Reply.of(
                response -> post(() -> respond(call, () -> onResponse.accept(response))),
                error -> post(() -> respond(call, () -> handler.onError(error))));
        caller.start(call, method, request, reply);
    }

    private void respond(ClientCall call, Runnable callback) {
        if (calls.remove(call)) {
            try {
                callback.run();
            } finally {
                call.end();
            }
        }
    }

    @Override
    public <Q, R> Requests<Q> openStream(
            BiFunction<RequestContext, Sink<R>, ClientStream<Q>> method, Consumer<R> onResponse) {
        throw new UnsupportedOperationException("a datagram cannot open a stream; use ClientTransportContext.listen");
    }

    @Override
    public void write(byte[] bytes) {
        requireEventLoop();
        if (!ended) {
            listener.send(bytes, sender);
        }
    }

    @Override
    public void close() {
        requireEventLoop();
        closing = true;
    }

    @Override
    public Cancellable schedule(Duration delay, Runnable task) {
        Future<?> timer;
        try {
            timer = listener.eventLoop()
                    .schedule(() -> handle(task), TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException stopped) {
            return () -> {};
        }
        timers.add(timer);
        timer.addListener(done -> post(() -> timers.remove(timer)));
        if (ended) {
            timer.cancel(false);
        }
        return () -> timer.cancel(false);
    }

    /** Runs an event in a task of its own, so that the handler is never re-entered. Any thread. */
    private void post(Runnable event) {
        try {
            listener.eventLoop().execute(() -> handle(event));
        } catch (RejectedExecutionException stopped) {
            // The event loop closed its sockets when it stopped.
        }
    }

    private void handle(Runnable event) {
        if (ended) {
            return;
        }
        listener.guard(this, () -> {
            try {
                event.run();
            } catch (KvorumException error) {
                handler.onError(error);
            }
        });
        if (calls.isEmpty() && (closing || timers.isEmpty())) {
            end();
        }
    }

    void expire() {
        if (!calls.isEmpty()) {
            listener.guard(this, () -> handler.onError(ErrorCode.CONTEXT_DEADLINE_EXCEEDED.exception()));
        }
        end();
    }

    /** Cancels the pending calls and timers. Idempotent. */
    void end() {
        if (ended) {
            return;
        }
        ended = true;
        if (handler != null) {
            listener.guard(this, handler::onClose);
        }
        calls.forEach(ClientCall::cancel);
        timers.forEach(timer -> timer.cancel(false));
        listener.release(this);
    }

    private void requireEventLoop() {
        if (!listener.eventLoop().inEventLoop()) {
            throw new IllegalStateException("a Connection may be used only from its handler and its callbacks");
        }
    }
}
