package io.kvorum.transport.grpc.peer.reverse;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.kvorum.api.kvorumpb.ReverseFrame;
import io.kvorum.spi.Bytes;
import java.util.Objects;

/**
 * The handler's side of a reverse call. The handler orders its calls of this object, as gRPC requires. Unlike with gRPC, the end of the
 * requests must be requested like a message.
 */
final class ReverseServerCall<Q, A> extends ServerCall<Q, A> {
    private final ServerMethodDefinition<Q, A> method;
    private final ClientCall<Bytes, Bytes> stream;
    private final Runnable onEnd;

    /** Used on the connection's event loop only. */
    private Listener<Q> listener = new Listener<>() {};

    private volatile boolean closed;
    private volatile boolean cancelled;

    ReverseServerCall(ServerMethodDefinition<Q, A> method, ClientCall<Bytes, Bytes> stream, Runnable onEnd) {
        this.method = method;
        this.stream = stream;
        this.onEnd = onEnd;
    }

    /** On the connection's event loop, so that no frame arrives before the handler has returned its listener. */
    void start(Metadata streamHeaders, Metadata callHeaders) {
        stream.start(new Frames(), streamHeaders);
        listener = method.getServerCallHandler().startCall(this, callHeaders);
    }

    @Override
    public void request(int messages) {
        stream.request(messages);
    }

    @Override
    public void sendHeaders(Metadata headers) {
        stream.sendMessage(ReverseMethod.encode(ReverseFrame.newBuilder()
                .setKind(ReverseFrame.Kind.HEADERS)
                .putAllMetadata(ReverseMethod.toMap(headers))));
    }

    @Override
    public void sendMessage(A message) {
        stream.sendMessage(ReverseMethod.encodeMessage(getMethodDescriptor().streamResponse(message)));
    }

    @Override
    public boolean isReady() {
        return stream.isReady();
    }

    @Override
    public void close(Status status, Metadata trailers) {
        closed = true;
        stream.sendMessage(ReverseMethod.encode(ReverseFrame.newBuilder()
                .setKind(ReverseFrame.Kind.CLOSE)
                .setStatusCode(status.getCode().value())
                .setStatusDescription(Objects.requireNonNullElse(status.getDescription(), ""))
                .putAllMetadata(ReverseMethod.toMap(trailers))));
        stream.halfClose();
        // gRPC reports the end of a stream only after its last message.
        stream.request(Integer.MAX_VALUE);
    }

    @Override
    public boolean isCancelled() {
        return cancelled;
    }

    @Override
    public MethodDescriptor<Q, A> getMethodDescriptor() {
        return method.getMethodDescriptor();
    }

    private final class Frames extends ClientCall.Listener<Bytes> {
        /** gRPC cancels the stream if this throws. */
        @Override
        public void onMessage(Bytes encoded) {
            if (closed) {
                return;
            }
            ReverseFrame frame = ReverseMethod.decode(encoded).orElseThrow();
            switch (frame.getKind()) {
                case MESSAGE ->
                    listener.onMessage(getMethodDescriptor()
                            .parseRequest(frame.getMessage().newInput()));
                case HALF_CLOSE -> listener.onHalfClose();
                case HEADERS, CLOSE, UNRECOGNIZED ->
                    throw new IllegalArgumentException("the peer sent an unexpected frame");
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            onEnd.run();
            if (closed) {
                listener.onComplete();
            } else {
                cancelled = true;
                listener.onCancel();
            }
        }
    }
}
