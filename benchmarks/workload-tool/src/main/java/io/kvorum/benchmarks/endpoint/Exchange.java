package io.kvorum.benchmarks.endpoint;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** One call on a server. One thread sends and waits; the event loop receives. Only a few responses are buffered. */
public final class Exchange extends ClientCall.Listener<byte[]> implements AutoCloseable {
    /** The longest wait for a response that must come. */
    public static final Duration TIMEOUT = Duration.ofMinutes(5);

    private static final int BUFFERED = 4;

    private final Endpoint server;
    private final Entry.Open open;
    private final MethodDescriptor<byte[], byte[]> descriptor;
    private final Predicate<ByteString> keep;
    private final LongConsumer onEnd;
    private final Queue<ByteString> responses = new ArrayDeque<>();
    private ClientCall<byte[], byte[]> call;
    private byte[] request = {};
    private @Nullable Status status;
    private volatile long started;

    /**
     * Starts a call. The two functions run on the event loop.
     *
     * @param keep sees each response, and returns whether it is kept for {@link #next} or {@link #response}
     * @param onEnd takes the {@link System#nanoTime} of the call's start
     */
    public Exchange(Endpoint server, Entry.Open open, Predicate<ByteString> keep, LongConsumer onEnd) {
        this.server = server;
        this.open = open;
        this.keep = keep;
        this.onEnd = onEnd;
        descriptor = Methods.raw(open.method());
        call = start();
    }

    /** Starts a call on the first connection, and keeps all its responses. */
    public Exchange(Endpoint server, String user, String method, Message request) {
        this(server, new Entry.Open(0, 0, 0, user, method), response -> true, start -> {});
        send(request);
    }

    private ClientCall<byte[], byte[]> start() {
        var next = server.channel(open.connection(), open.user()).newCall(descriptor, CallOptions.DEFAULT);
        started = System.nanoTime();
        next.start(this, new Metadata());
        next.request(BUFFERED);
        return next;
    }

    /** Sends the only request, or the next one of a bidirectional stream. */
    public Exchange send(Message message) {
        request = message.toByteArray();
        transmit();
        return this;
    }

    private void transmit() {
        call.sendMessage(request);
        if (descriptor.getType().clientSendsOneMessage()) {
            call.halfClose();
        }
    }

    @Override
    public synchronized void onMessage(byte[] message) {
        ByteString response = UnsafeByteOperations.unsafeWrap(message);
        if (keep.test(response)) {
            responses.add(response);
        } else if (!descriptor.getType().serverSendsOneMessage()) {
            call.request(1);
        }
        notifyAll();
    }

    @Override
    public synchronized void onClose(Status end, Metadata trailers) {
        onEnd.accept(started);
        status = end;
        notifyAll();
    }

    public synchronized boolean hasEnded() {
        return status != null;
    }

    /** Whether a response or the end of the call has arrived. */
    public synchronized boolean isReady() {
        return !responses.isEmpty() || hasEnded();
    }

    /** Returns the next response, or null after the timeout. Throws {@link io.grpc.StatusRuntimeException} if the call has ended. */
    public synchronized @Nullable Message next(Duration timeout) {
        if (!waitFor(this::isReady, timeout)) {
            return null;
        } else if (responses.isEmpty()) {
            throw awaitEnd().asRuntimeException();
        }
        call.request(1);
        return Methods.response(open.method(), responses.remove());
    }

    /** Waits for the end of the call. Repeats it once if the user's token has expired. */
    public Status await() {
        if (Endpoint.isStaleToken(String.valueOf(awaitEnd().getDescription())) && request.length > 0) {
            server.forgetTokens();
            synchronized (this) {
                status = null;
            }
            call = start();
            transmit();
            request = new byte[0];
        }
        return awaitEnd();
    }

    private synchronized Status awaitEnd() {
        waitFor(this::hasEnded, TIMEOUT);
        if (status == null) {
            throw new IllegalStateException("the target has not responded to " + open.method() + " for "
                    + TIMEOUT.toMinutes() + " minutes; check its log");
        }
        return status;
    }

    /** Waits for the response of a unary call. It is empty if the call failed. */
    public Message response() {
        await();
        synchronized (this) {
            return Methods.response(open.method(), Objects.requireNonNullElse(responses.peek(), ByteString.EMPTY));
        }
    }

    /** Waits until a condition on the responses holds, the call ends, or the timeout expires. Returns whether it holds. */
    public synchronized boolean waitFor(BooleanSupplier condition, Duration timeout) {
        long deadline = System.nanoTime() + timeout.toNanos();
        while (!condition.getAsBoolean() && status == null && System.nanoTime() - deadline < 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new CancellationException("interrupted while waiting for " + open.method());
            }
        }
        return condition.getAsBoolean();
    }

    /** Cancels the call. */
    @Override
    public void close() {
        call.cancel("no longer needed", null);
    }
}
