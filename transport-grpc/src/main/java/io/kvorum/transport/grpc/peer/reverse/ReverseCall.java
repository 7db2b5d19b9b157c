package io.kvorum.transport.grpc.peer.reverse;

import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ClientStreamTracer;
import io.grpc.Deadline;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.Status;
import io.kvorum.api.kvorumpb.ReverseFrame;
import io.kvorum.api.kvorumpb.ReverseRequest;
import io.kvorum.spi.Bytes;
import io.kvorum.transport.grpc.peer.handshake.GuardedCall;
import io.netty.channel.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The caller's side of a reverse call. Responses are delivered without being requested, because every method of the peer protocol has
 * either one response or very small ones. Any thread.
 */
final class ReverseCall<Q, A> extends ClientCall<Q, A> {
    private final ReverseChannel channel;
    private final MethodDescriptor<Q, A> method;
    private final CallOptions options;
    private final EventLoop loop;

    /** The frames that wait for the stream. Only a call with a single request sends before it is ready. */
    private final List<Bytes> unsent = new ArrayList<>();

    private Listener<A> listener = new Listener<>() {};
    private @Nullable GuardedCall stream;
    private @Nullable Future<?> timer;
    private boolean ended;

    ReverseCall(ReverseChannel channel, MethodDescriptor<Q, A> method, CallOptions options, EventLoop loop) {
        this.channel = channel;
        this.method = method;
        this.options = options;
        this.loop = loop;
    }

    @Override
    public synchronized void start(Listener<A> newListener, Metadata headers) {
        listener = newListener;
        ReverseRequest.Builder request = ReverseRequest.newBuilder()
                .setMethod(method.getFullMethodName())
                .putAllHeaders(ReverseMethod.toMap(headers));
        Deadline deadline = options.getDeadline();
        if (!channel.request(this, request)) {
            fail(Status.UNAVAILABLE.withDescription("the connection was closed"));
        } else if (deadline != null) {
            timer = loop.schedule(
                    () -> fail(Status.DEADLINE_EXCEEDED.withDescription("the call timed out")),
                    deadline.timeRemaining(TimeUnit.NANOSECONDS),
                    TimeUnit.NANOSECONDS);
        }
    }

    synchronized ServerCall.Listener<Bytes> attach(GuardedCall opened) {
        if (ended) {
            opened.abort("the call has ended");
            return new ServerCall.Listener<>() {};
        }
        stream = opened;
        // From here on the other member may handle the call. Callers learn that from their tracers.
        ClientStreamTracer.StreamInfo info =
                ClientStreamTracer.StreamInfo.newBuilder().build();
        options.getStreamTracerFactories()
                .forEach(tracers ->
                        tracers.newClientStreamTracer(info, new Metadata()).outboundHeaders());
        opened.begin();
        opened.request(Integer.MAX_VALUE);
        unsent.forEach(opened::send);
        unsent.clear();
        return new Frames();
    }

    @Override
    public void request(int messages) {}

    @Override
    public void sendMessage(Q message) {
        send(ReverseMethod.encodeMessage(method.streamRequest(message)));
    }

    @Override
    public void halfClose() {
        send(ReverseMethod.encode(ReverseFrame.newBuilder().setKind(ReverseFrame.Kind.HALF_CLOSE)));
    }

    private synchronized void send(Bytes frame) {
        if (stream == null) {
            unsent.add(frame);
        } else {
            stream.send(frame);
        }
    }

    @Override
    public synchronized boolean isReady() {
        return stream != null && stream.isReady();
    }

    @Override
    public void cancel(@Nullable String reason, @Nullable Throwable cause) {
        fail(Status.CANCELLED.withDescription(reason).withCause(cause));
    }

    private void fail(Status status) {
        end(status, new Metadata());
    }

    private synchronized void end(Status status, Metadata trailers) {
        if (ended) {
            return;
        }
        deliver(() -> listener.onClose(status, trailers));
        ended = true;
        channel.remove(this);
        if (timer != null) {
            timer.cancel(false);
        }
        if (stream != null) {
            stream.complete();
        }
    }

    private synchronized void deliver(Runnable event) {
        if (!ended) {
            try {
                loop.execute(event);
            } catch (RejectedExecutionException closed) {
                // The transport has stopped, but a caller may still wait for the outcome.
                event.run();
            }
        }
    }

    private void receive(ReverseFrame frame) {
        Metadata metadata = ReverseMethod.toMetadata(frame.getMetadataMap());
        switch (frame.getKind()) {
            case HEADERS -> deliver(() -> listener.onHeaders(metadata));
            case MESSAGE -> {
                A response = method.parseResponse(frame.getMessage().newInput());
                deliver(() -> listener.onMessage(response));
            }
            case CLOSE ->
                end(
                        Status.fromCodeValue(frame.getStatusCode()).withDescription(frame.getStatusDescription()),
                        metadata);
            case HALF_CLOSE, UNRECOGNIZED -> cancel("the peer sent an unexpected frame", null);
        }
    }

    private final class Frames extends ServerCall.Listener<Bytes> {
        @Override
        public void onMessage(Bytes frame) {
            ReverseMethod.decode(frame)
                    .ifPresentOrElse(ReverseCall.this::receive, () -> cancel("the peer sent a malformed frame", null));
        }

        @Override
        public void onReady() {
            ReverseCall.this.deliver(() -> listener.onReady());
        }

        @Override
        public void onCancel() {
            fail(Status.UNAVAILABLE.withDescription("the connection was closed"));
        }

        @Override
        public void onComplete() {
            fail(Status.UNAVAILABLE.withDescription("the stream was closed"));
        }
    }
}
