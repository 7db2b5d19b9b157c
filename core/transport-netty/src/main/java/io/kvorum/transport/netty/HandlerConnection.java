package io.kvorum.transport.netty;

import io.kvorum.api.ClientStream;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.rpc.Services;
import io.kvorum.spi.client.ClientCall;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.Connection;
import io.kvorum.spi.client.ConnectionHandler;
import io.kvorum.spi.runtime.Cancellable;
import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.transport.netty.tls.ConnectionSecurity;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.util.concurrent.Future;
import io.netty.util.concurrent.FutureListener;
import io.netty.util.concurrent.Promise;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs a plug-in's handler on one connection, and decides when it receives the next request. Event loop only, except for tasks and timers. */
final class HandlerConnection extends ChannelInboundHandlerAdapter implements Connection {
    /** A busy connection still reads this much, in order to notice that its client has disconnected. */
    private static final int READ_AHEAD_BYTES = 16 * 1024;

    /** Without this limit, many pipelined requests that need no service call would starve the other connections on the event loop. */
    private static final int REQUESTS_PER_TURN = 64;

    /** A client that has ended its input may have gone, so a call that waits for longer, such as for a lock, is cancelled. */
    private static final Duration CALL_LIMIT_AFTER_INPUT = Duration.ofSeconds(5);

    private final Channel channel;
    private final HandlerCode code;
    private final HandlerCalls caller;
    private final Consumer<Throwable> onHandlerFailure;
    private final HandlerInput input;
    private final HandlerOutput output;
    private final Set<ClientCall> calls = new HashSet<>();
    private final Map<ClientCall, Cancellable> limits = new HashMap<>();
    private final List<HandlerStream<?, ?>> streams = new ArrayList<>();
    private final Promise<Void> ended;
    private ConnectionHandler handler;
    private Optional<KvorumException> closeReason = Optional.empty();
    private boolean closing;
    private boolean inputEnded;
    private boolean socketClosed;
    private boolean ending;
    private boolean responding;
    private boolean yielding;

    HandlerConnection(
            Channel channel,
            ClientTransportContext context,
            Services services,
            HandlerCode code,
            Consumer<Throwable> onHandlerFailure) {
        this.channel = channel;
        this.code = code;
        this.caller = new HandlerCalls(
                context,
                services,
                (InetSocketAddress) channel.remoteAddress(),
                ConnectionSecurity.of(channel).certificateChain(),
                channel.eventLoop());
        this.onHandlerFailure = onHandlerFailure;
        MemoryBudget budget = context.runtime().clientMemory();
        long limit = (long) context.requestBytesMax() + ClientTransportContext.MESSAGE_OVERHEAD;
        this.input = new HandlerInput(
                new CallAccount(budget, ConnectionMemory.of(channel)), (int) Math.min(limit, Integer.MAX_VALUE));
        this.output = new HandlerOutput(channel, budget);
        this.ended = channel.eventLoop().newPromise();
    }

    /** Completes once the socket is closed and the handler has no request left. Any thread. */
    Future<Void> ended() {
        return ended;
    }

    /** Closes the socket, cancels the calls and discards the remaining requests. Any thread. */
    void abort() {
        output.abort();
        wakeUp();
    }

    void start(Function<Connection, ConnectionHandler> handlers) {
        // A failed write must not discard the requests that have arrived.
        channel.config().setAutoClose(false);
        guard(() -> handler = handlers.apply(this));
        wakeUp();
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
        ClientCall call = caller.create(RequestContext.NO_DEADLINE);
        calls.add(call);
        if (inputEnded) {
            limit(call);
        }
        Reply<R> reply = Reply.of(
                response -> execute(() -> respond(call, () -> onResponse.accept(response))),
                error -> execute(() -> respond(call, () -> handler.onError(error))));
        caller.start(call, method, request, reply);
    }

    private void limit(ClientCall call) {
        limits.put(call, schedule(CALL_LIMIT_AFTER_INPUT, output::abort));
    }

    private void respond(ClientCall call, Runnable callback) {
        if (!calls.remove(call)) {
            return;
        }
        Optional.ofNullable(limits.remove(call)).ifPresent(Cancellable::cancel);
        responding = true;
        try {
            callback.run();
        } finally {
            responding = false;
            call.end();
        }
    }

    @Override
    public <Q, R> Requests<Q> openStream(
            BiFunction<RequestContext, Sink<R>, ClientStream<Q>> method, Consumer<R> onResponse) {
        requireEventLoop();
        HandlerStream<Q, R> stream = new HandlerStream<>(this, caller.create(RequestContext.NO_DEADLINE), onResponse);
        stream.open((call, sink) -> method.apply(caller.identify(call), sink));
        streams.add(stream);
        return stream;
    }

    @Override
    public void write(byte[] bytes) {
        requireEventLoop();
        output.write(bytes, responding);
    }

    @Override
    public void close() {
        requireEventLoop();
        closing = true;
    }

    /** The error is sent after the responses to the calls in progress, so that the client cannot mistake it for one of them. */
    void closeWith(KvorumException error) {
        closeReason = Optional.of(error);
        close();
    }

    /** Runs an event in a task of its own, so that the handler is never re-entered. Any thread. */
    @Override
    public void execute(Runnable event) {
        try {
            channel.eventLoop().execute(() -> guard(() -> handle(event)));
        } catch (RejectedExecutionException stopped) {
            // The event loop closed its connections when it stopped.
        }
    }

    @Override
    public Cancellable schedule(Duration delay, Runnable task) {
        Future<?> timer;
        try {
            timer = channel.eventLoop()
                    .schedule(
                            () -> guard(() -> handle(task)), TimeUnit.NANOSECONDS.convert(delay), TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException stopped) {
            return () -> {};
        }
        FutureListener<Void> onEnd = done -> timer.cancel(false);
        ended.addListener(onEnd);
        timer.addListener(done -> ended.removeListener(onEnd));
        return () -> timer.cancel(false);
    }

    private void guard(Runnable pluginCode) {
        code.guard(pluginCode, failure -> {
            onHandlerFailure.accept(failure);
            output.abort();
        });
        if (socketClosed && output.isClosed() && !ending) {
            end();
        }
    }

    private void end() {
        ending = true;
        if (handler != null) {
            guard(handler::onClose);
        }
        calls.forEach(ClientCall::cancel);
        streams.forEach(HandlerStream::cancel);
        input.clear();
        ended.setSuccess(null);
    }

    private void handle(Runnable event) {
        if (output.isClosed()) {
            return;
        }
        try {
            event.run();
        } catch (KvorumException error) {
            handler.onError(error);
        }
        for (int requests = 1; acceptsRequest() && input.mayHaveRequest(); requests++) {
            input.passTo(handler).ifPresent(this::closeWith);
            if (requests == REQUESTS_PER_TURN) {
                yieldTurn();
            }
        }
        closing |= inputEnded && !input.mayHaveRequest();
        if (calls.isEmpty() && input.size() == 0) {
            input.clear(); // Until now, the buffer's reservation covered the request in progress.
        }
        if (channel.isActive()) {
            channel.config().setAutoRead(closing || acceptsRequest() || input.size() < READ_AHEAD_BYTES);
            channel.flush();
        }
        streams.removeIf(HandlerStream::isCancelled);
        if (closing) {
            continueClosing();
        } else if (output.hasRoom()) {
            streams.forEach(HandlerStream::resume);
        }
    }

    /** Unlike a task that is queued directly, a scheduled one runs only after the event loop has polled its sockets. */
    private void yieldTurn() {
        yielding = true;
        channel.eventLoop().schedule(() -> execute(() -> yielding = false), 0, TimeUnit.NANOSECONDS);
    }

    private void requireEventLoop() {
        if (!channel.eventLoop().inEventLoop()) {
            throw new IllegalStateException("a Connection may be used only from its handler and its callbacks");
        }
    }

    private boolean acceptsRequest() {
        return !closing
                && !yielding
                && calls.isEmpty()
                && output.hasRoom()
                && streams.stream().noneMatch(HandlerStream::awaitsDemand);
    }

    private void continueClosing() {
        streams.forEach(HandlerStream::cancel);
        if (calls.isEmpty()) {
            input.clear();
            closeReason.ifPresent(handler::onError);
            output.close(inputEnded);
        }
    }

    /** Runs {@link #handle} after a change of the input or of the room for output. */
    private void wakeUp() {
        execute(() -> {});
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        ByteBuf bytes = (ByteBuf) message;
        try {
            if (!closing && !output.isClosed() && !input.add(bytes)) {
                closeWith(ErrorCode.TOO_MANY_REQUESTS.exception());
            }
        } finally {
            bytes.release();
        }
        if (!closing && input.size() >= READ_AHEAD_BYTES) {
            channel.config().setAutoRead(false);
        }
        wakeUp();
    }

    @Override
    public void channelWritabilityChanged(ChannelHandlerContext ctx) {
        wakeUp();
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            endInput();
        }
    }

    private void endInput() {
        if (!inputEnded) {
            inputEnded = true;
            calls.forEach(this::limit);
            wakeUp();
        }
    }

    /** The handler's own exceptions do not reach the pipeline. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        if (cause instanceof IOException) {
            endInput(); // a reset
        } else {
            output.abort(); // an invalid TLS record
        }
    }

    /** Netty's epoll transport closes a socket that the client has reset, so the handler must outlive it to meet LIS-7. */
    @Override
    public void channelInactive(ChannelHandlerContext ctx) {
        socketClosed = true;
        output.discard();
        if (!output.isClosed()) {
            endInput();
        }
        guard(() -> handle(() -> {}));
    }
}
