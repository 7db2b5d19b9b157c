package io.kvorum.transport.grpc;

import io.grpc.Context;
import io.grpc.Deadline;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.Status;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.StatusCode;
import io.kvorum.transport.grpc.connection.CallConnection;
import io.kvorum.transport.grpc.connection.ConnectionFrames;
import io.kvorum.transport.grpc.connection.Connections;
import io.kvorum.transport.grpc.connection.PeerName;
import io.kvorum.transport.grpc.wire.CallHeaders;
import io.kvorum.transport.grpc.wire.CallListener;
import io.kvorum.transport.grpc.wire.Exchange;
import io.kvorum.transport.grpc.wire.Inbound;
import io.kvorum.transport.grpc.wire.ServedMethod;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** A call served by grpc-java. The listener's methods are called on the event loop of the connection. */
final class LibraryCall<Q, A> extends ServerCall.Listener<Inbound<Q>> implements Exchange<A> {
    private static final Metadata.Key<String> RETRY_ID =
            Metadata.Key.of(CallHeaders.RETRY_ID, Metadata.ASCII_STRING_MARSHALLER);

    private final ServerCall<Inbound<Q>, A> call;
    private final Metadata metadata;
    private final CallHeaders headers;
    private final ConnectionFrames connection;
    private final boolean unary;
    private final CallListener<Q> listener;
    private volatile boolean responded;

    private LibraryCall(
            ServerCall<Inbound<Q>, A> call,
            Metadata metadata,
            ConnectionFrames connection,
            ServedMethod.Beginning<Q, A> beginning) {
        this.call = call;
        this.metadata = metadata;
        this.headers = new MetadataHeaders(metadata);
        this.connection = connection;
        this.unary = call.getMethodDescriptor().getType().serverSendsOneMessage();
        this.listener = beginning.begin(this);
        // A unary call rejects surplus messages. grpc-java would buffer those that were not requested, outside the
        // memory budget.
        call.request(unary ? Integer.MAX_VALUE : 1);
        Context context = Context.current();
        if (context.getDeadline() != null) {
            context.addListener(this::answerIfExpired, Runnable::run);
        }
    }

    /** Runs before grpc-java's own listener, which only resets the stream: to a client that would look like a cancellation (R38). */
    private void answerIfExpired(Context context) {
        if (responded || !(context.cancellationCause() instanceof TimeoutException)) {
            return;
        }
        listener.onCancel(true);
        // Checked again, because another thread could still begin a response until onCancel.
        if (!responded) {
            end(StatusCode.DEADLINE_EXCEEDED, ErrorCode.CONTEXT_DEADLINE_EXCEEDED.text());
        }
    }

    static <Q, A> ServerCallHandler<Inbound<Q>, A> handler(
            ServedMethod.Beginning<Q, A> beginning, Connections connections) {
        return (call, metadata) -> new LibraryCall<>(call, metadata, connections.current(), beginning);
    }

    @Override
    public void onMessage(Inbound<Q> message) {
        listener.onMessage(message);
        if (!unary) {
            call.request(1);
        }
    }

    @Override
    public void onHalfClose() {
        listener.onHalfClose();
    }

    @Override
    public void onReady() {
        listener.onReady();
    }

    @Override
    public void onComplete() {
        listener.onComplete();
    }

    @Override
    public void onCancel() {
        Deadline deadline = Context.current().getDeadline();
        boolean expired = deadline != null && deadline.isExpired();
        if (responded) {
            // The response may still be in grpc-java's write queue. Its memory stays charged until the task that drains
            // the queue has run.
            connection.eventLoop().execute(() -> listener.onCancel(expired));
        } else {
            listener.onCancel(expired);
        }
    }

    @Override
    public CallHeaders headers() {
        return headers;
    }

    @Override
    public CallConnection connection() {
        return connection;
    }

    @Override
    public String peerAddress() {
        return PeerName.of(call.getAttributes().get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR));
    }

    @Override
    public long remainingNanos() {
        Deadline deadline = Context.current().getDeadline();
        return deadline == null ? UNLIMITED : deadline.timeRemaining(TimeUnit.NANOSECONDS);
    }

    @Override
    public boolean isReady() {
        return call.isReady();
    }

    @Override
    public void send(A answer) {
        sendHeaders();
        call.sendMessage(answer);
    }

    private void sendHeaders() {
        if (!responded) {
            responded = true;
            call.sendHeaders(answerMetadata());
        }
    }

    /**
     * Confirms support for request ids if the call has one. A client that has lost a response can then tell whether it may retry its write,
     * which etcd would apply twice.
     */
    private Metadata answerMetadata() {
        Metadata answer = new Metadata();
        if (metadata.containsKey(RETRY_ID)) {
            answer.put(RETRY_ID, "known");
        }
        return answer;
    }

    @Override
    public void end(StatusCode code, @Nullable String text) {
        if (code == StatusCode.OK) {
            sendHeaders();
            call.close(Status.OK, new Metadata());
        } else {
            responded = true;
            call.close(Status.fromCodeValue(code.number()).withDescription(text), answerMetadata());
        }
    }
}
