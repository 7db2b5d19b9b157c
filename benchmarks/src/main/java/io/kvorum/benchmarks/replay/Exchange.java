package io.kvorum.benchmarks.replay;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.Status;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** One call on the target. The replay's thread sends and waits; the event loop receives. */
final class Exchange extends ClientCall.Listener<byte[]> {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    /** The numbers of acknowledgements and events that a stream has delivered. */
    static final class Delivered {
        long acknowledgements;
        long events;

        void add(String method, ByteString message) {
            if (method.equals(Methods.WATCH)) {
                WatchResponse response = (WatchResponse) Methods.response(method, message);
                acknowledgements += response.getCreated() ? 1 : 0;
                events += response.getEventsCount();
            } else if (method.equals(Methods.LEASE_KEEP_ALIVE)) {
                acknowledgements++;
            }
        }
    }

    private final Endpoint target;
    private final int connection;
    private final Entry.Open open;
    private final CallKind kind;
    private final Tally tally;
    private final Delivered delivered = new Delivered();
    private ClientCall<byte[], byte[]> call;
    private byte[] request = {};
    private ByteString response = ByteString.EMPTY;
    private @Nullable Status status;
    private volatile long started;

    Exchange(Endpoint target, int connection, Entry.Open open, Tally tally) {
        this.target = target;
        this.connection = connection;
        this.open = open;
        this.kind = CallKind.of(open.method());
        this.tally = tally;
        call = start();
    }

    private ClientCall<byte[], byte[]> start() {
        ClientCall<byte[], byte[]> next =
                target.channel(connection, open.user()).newCall(Methods.raw(open.method()), CallOptions.DEFAULT);
        started = System.nanoTime();
        next.start(this, new Metadata());
        next.request(Integer.MAX_VALUE);
        return next;
    }

    /** Sends the only request, or the next one of a bidirectional stream. */
    Exchange send(Message message) {
        request = message.toByteArray();
        transmit();
        return this;
    }

    private void transmit() {
        call.sendMessage(request);
        if (!Methods.find(open.method()).orElseThrow().isClientStreaming()) {
            call.halfClose();
        }
    }

    @Override
    public synchronized void onMessage(byte[] message) {
        ByteString bytes = UnsafeByteOperations.unsafeWrap(message);
        if (kind.writes()) {
            response = bytes;
        } else if (kind == CallKind.STREAM) {
            delivered.add(open.method(), bytes);
            notifyAll();
        }
    }

    @Override
    public synchronized void onClose(Status end, Metadata trailers) {
        if (kind != CallKind.STREAM) {
            tally.ended(open.method(), started);
        }
        status = end;
        notifyAll();
    }

    /** Waits for the end of the call. Repeats it once if the user's token has expired. */
    Status await() {
        if (Endpoint.isStaleToken(String.valueOf(awaitEnd().getDescription())) && request.length > 0) {
            synchronized (this) {
                status = null;
            }
            target.forgetTokens();
            call = start();
            transmit();
            request = new byte[0];
        }
        return awaitEnd();
    }

    private synchronized Status awaitEnd() {
        endsWithin(TIMEOUT);
        if (status == null) {
            throw new IllegalStateException("the target has not responded to " + open.method() + " for "
                    + TIMEOUT.toMinutes() + " minutes; check its log");
        }
        return status;
    }

    /** Waits for the response of a write. It is empty if the call failed. */
    Message response() {
        await();
        synchronized (this) {
            return Methods.response(open.method(), response);
        }
    }

    boolean endsWithin(Duration timeout) {
        return waitFor(() -> status != null, timeout);
    }

    void awaitAcknowledgements(long count) {
        if (!waitFor(() -> delivered.acknowledgements >= count, TIMEOUT) && !endsWithin(Duration.ZERO)) {
            throw new IllegalStateException(
                    "the target has stopped responding on a " + open.method() + " stream; check its log");
        }
    }

    /** Returns false if the stream ends, or is silent for this long, before it has delivered the events. */
    boolean awaitEvents(long count, Duration silence) {
        return waitFor(() -> delivered.events >= count, silence);
    }

    private synchronized boolean waitFor(BooleanSupplier condition, Duration silence) {
        long events = delivered.events;
        long deadline = System.nanoTime() + silence.toNanos();
        while (!condition.getAsBoolean() && status == null && System.nanoTime() - deadline < 0) {
            try {
                TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
            } catch (InterruptedException interrupted) {
                Thread.currentThread().interrupt();
                throw new CancellationException("the replay was interrupted");
            }
            if (delivered.events > events) {
                events = delivered.events;
                deadline = System.nanoTime() + silence.toNanos();
            }
        }
        return condition.getAsBoolean();
    }

    synchronized long events() {
        return delivered.events;
    }

    void cancel() {
        call.cancel("as in the recording", null);
    }
}
