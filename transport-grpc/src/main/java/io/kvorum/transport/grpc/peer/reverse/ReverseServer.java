package io.kvorum.transport.grpc.peer.reverse;

import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.CallOptions;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.ServerMethodDefinition;
import io.grpc.ServerServiceDefinition;
import io.kvorum.api.kvorumpb.ReverseRequest;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.transport.grpc.peer.handshake.Handshakes;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** Serves other members' reverse calls with the handlers of the peer port. Any thread. */
public final class ReverseServer {
    /** As many as one connection to the peer port may have. Further requests are dropped, and time out. */
    private static final int CALLS_MAX = 8_192;

    private final Handshakes handshakes;
    private final Semaphore capacity = new Semaphore(CALLS_MAX);
    private volatile @Nullable ServerServiceDefinition service;

    public ReverseServer(Handshakes handshakes) {
        this.handshakes = handshakes;
    }

    /** Until then, requests are dropped. */
    public void start(ServerServiceDefinition peerService) {
        service = peerService;
    }

    /** Opens the stream that a member has requested on this connection. Runs on the connection's event loop. */
    public void serve(ManagedChannel connection, MemberId caller, Bytes encodedRequest) {
        ReverseRequest request;
        try {
            request = ReverseRequest.parseFrom(encodedRequest.toByteBuffer());
        } catch (InvalidProtocolBufferException malformed) {
            return;
        }
        ServerServiceDefinition started = service;
        ServerMethodDefinition<?, ?> method = started == null ? null : started.getMethod(request.getMethod());
        if (method != null && capacity.tryAcquire()) {
            Metadata headers = handshakes.introduction(Optional.of(caller));
            headers.put(ReverseMethod.CALL_ID, Long.toString(request.getId()));
            new ReverseServerCall<>(
                            method,
                            connection.newCall(ReverseMethod.DESCRIPTOR, CallOptions.DEFAULT),
                            capacity::release)
                    .start(headers, ReverseMethod.toMetadata(request.getHeadersMap()));
        }
    }
}
