package io.kvorum.benchmarks.load;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.function.Consumer;

/**
 * etcd's methods with bytes in and bytes out: driver and server share the machine, so the driver must not spend its time
 * on messages that it has no use for.
 */
public final class RawCalls {
    public static final MethodDescriptor<byte[], byte[]> PUT = method("KV/Put", MethodType.UNARY, true);
    public static final MethodDescriptor<byte[], byte[]> TXN = method("KV/Txn", MethodType.UNARY, true);
    public static final MethodDescriptor<byte[], byte[]> RANGE = method("KV/Range", MethodType.UNARY, false);

    public static final MethodDescriptor<byte[], byte[]> WATCH = method("Watch/Watch", MethodType.BIDI_STREAMING, true);
    public static final MethodDescriptor<byte[], byte[]> LEASE_GRANT =
            method("Lease/LeaseGrant", MethodType.UNARY, true);
    public static final MethodDescriptor<byte[], byte[]> LEASE_KEEP_ALIVE =
            method("Lease/LeaseKeepAlive", MethodType.BIDI_STREAMING, false);

    private RawCalls() {}

    /** Describes a method such as {@code KV/Put}. Outside the package {@code etcdserverpb}, the name must include its package. */
    public static MethodDescriptor<byte[], byte[]> method(String name, MethodType type, boolean keepAnswer) {
        return MethodDescriptor.<byte[], byte[]>newBuilder()
                .setType(type)
                .setFullMethodName(name.contains(".") ? name : "etcdserverpb." + name)
                .setRequestMarshaller(new RawMarshaller(true))
                .setResponseMarshaller(new RawMarshaller(keepAnswer))
                .build();
    }

    /** Starts a unary call and returns at once. */
    public static <T> void send(ClientCall<byte[], T> call, byte[] request, ClientCall.Listener<T> listener) {
        call.start(listener, new Metadata());
        call.request(2);
        call.sendMessage(request);
        call.halfClose();
    }

    /** Opens a bidirectional stream whose responses are never held back. */
    public static <T> ClientCall<byte[], T> stream(
            Channel channel, MethodDescriptor<byte[], T> method, Consumer<T> onResponse, Consumer<Status> onClose) {
        ClientCall<byte[], T> call = channel.newCall(method, CallOptions.DEFAULT);
        call.start(listener(onResponse, onClose), new Metadata());
        call.request(Integer.MAX_VALUE);
        return call;
    }

    /** A listener that ignores the response. */
    public static ClientCall.Listener<byte[]> whenClosed(Consumer<Status> action) {
        return listener(response -> {}, action);
    }

    static <T> ClientCall.Listener<T> listener(Consumer<T> onResponse, Consumer<Status> onClose) {
        return new ClientCall.Listener<>() {
            @Override
            public void onMessage(T response) {
                onResponse.accept(response);
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                onClose.accept(status);
            }
        };
    }

    /** Passes bytes through; an answer that nobody looks at is read and dropped. */
    private record RawMarshaller(boolean keep) implements MethodDescriptor.Marshaller<byte[]> {
        private static final byte[] DROPPED = new byte[0];

        @Override
        public InputStream stream(byte[] value) {
            return new ByteArrayInputStream(value);
        }

        @Override
        public byte[] parse(InputStream stream) {
            try {
                if (keep) {
                    return stream.readAllBytes();
                }
                stream.skipNBytes(stream.available());
                return DROPPED;
            } catch (IOException broken) {
                throw new UncheckedIOException(broken);
            }
        }
    }
}
