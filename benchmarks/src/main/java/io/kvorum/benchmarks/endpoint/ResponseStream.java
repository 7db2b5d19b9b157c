package io.kvorum.benchmarks.endpoint;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** A call with one request, whose responses a single thread reads when it needs them. It buffers only a few. */
public final class ResponseStream implements AutoCloseable {
    private static final int BUFFERED = 4;

    private final String method;
    private final ClientCall<byte[], byte[]> call;

    /** Ends with an empty element. */
    private final BlockingQueue<Optional<byte[]>> responses = new LinkedBlockingQueue<>();

    private volatile Status status = Status.OK;

    public ResponseStream(Endpoint endpoint, String user, String method, Message request) {
        this.method = method;
        MethodDescriptor<byte[], byte[]> descriptor = Methods.raw(method);
        call = endpoint.channel(0, user).newCall(descriptor, CallOptions.DEFAULT);
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(byte[] message) {
                        responses.add(Optional.of(message));
                    }

                    @Override
                    public void onClose(Status closed, Metadata trailers) {
                        status = closed;
                        responses.add(Optional.empty());
                    }
                },
                new Metadata());
        call.request(BUFFERED);
        call.sendMessage(request.toByteArray());
        if (descriptor.getType().clientSendsOneMessage()) {
            call.halfClose();
        }
    }

    /** Watches all keys from a revision on, with all permissions. */
    public static ResponseStream watchAll(Endpoint endpoint, long revision) {
        WatchRequest.Builder request = WatchRequest.newBuilder();
        request.getCreateRequestBuilder()
                .setKey(Endpoint.ALL_KEYS)
                .setRangeEnd(Endpoint.ALL_KEYS)
                .setStartRevision(revision);
        return new ResponseStream(endpoint, Entry.ADMINISTRATOR, Methods.WATCH, request.build());
    }

    /** Whether a response or the end of the call has arrived. */
    public boolean isReady() {
        return !responses.isEmpty();
    }

    /** Returns the next response, or null after the timeout. Throws {@link io.grpc.StatusRuntimeException} if the call has ended. */
    public @Nullable Message next(Duration timeout) throws InterruptedException {
        Optional<byte[]> response = responses.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
        if (response == null) {
            return null;
        }
        if (response.isEmpty()) {
            responses.add(response);
            throw status.asRuntimeException();
        }
        call.request(1);
        return Methods.response(method, ByteString.copyFrom(response.get()));
    }

    @Override
    public void close() {
        call.cancel("no longer needed", null);
    }
}
