package io.kvorum.e2e.memory;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A gRPC call of any method, whose responses are not parsed. */
final class RawCall {
    private static final MethodDescriptor.Marshaller<ByteString> BYTES = new MethodDescriptor.Marshaller<>() {
        @Override
        public InputStream stream(ByteString message) {
            return message.newInput();
        }

        @Override
        public ByteString parse(InputStream message) {
            try {
                return ByteString.readFrom(message);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    };

    private final ClientCall<ByteString, ByteString> call;
    private final CompletableFuture<Status> end = new CompletableFuture<>();

    /** @param token empty for none */
    RawCall(Channel channel, String method, CallOptions options, String token, Consumer<ByteString> responses) {
        call = channel.newCall(
                MethodDescriptor.newBuilder(BYTES, BYTES)
                        .setType(MethodDescriptor.MethodType.BIDI_STREAMING)
                        .setFullMethodName(method)
                        .build(),
                options);
        Metadata headers = new Metadata();
        if (!token.isEmpty()) {
            headers.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
        }
        call.start(
                new ClientCall.Listener<>() {
                    @Override
                    public void onMessage(ByteString response) {
                        responses.accept(response);
                    }

                    @Override
                    public void onClose(Status status, Metadata trailers) {
                        end.complete(status);
                    }
                },
                headers);
    }

    /** @param responses how many the client reads */
    void send(MessageLite request, int responses, boolean last) {
        call.request(responses);
        call.sendMessage(request.toByteString());
        if (last) {
            call.halfClose();
        }
    }

    void cancel() {
        call.cancel("the test has cancelled it", null);
    }

    CompletableFuture<Status> end() {
        return end;
    }
}
