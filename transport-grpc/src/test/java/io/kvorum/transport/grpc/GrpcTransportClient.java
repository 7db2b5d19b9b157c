package io.kvorum.transport.grpc;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.KVGrpc;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchGrpc;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.tck.client.TransportClient;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A client of the contract kit that speaks gRPC, and takes a message only when it is asked to read. */
final class GrpcTransportClient implements TransportClient {
    private final ManagedChannel channel;
    private final Queue<OpenCall<?>> open = new ArrayDeque<>();
    private final Metadata metadata = new Metadata();
    private final Semaphore writable = new Semaphore(0);
    private Duration timeout = Duration.ZERO;
    private ClientCall<WatchRequest, WatchResponse> watchers;

    GrpcTransportClient(URI url) {
        channel = NettyChannelBuilder.forAddress(url.getHost(), url.getPort())
                .usePlaintext()
                .maxInboundMessageSize(Integer.MAX_VALUE)
                .build();
    }

    /** The client's end of a call: messages, and the status behind them. */
    private static final class OpenCall<A> extends ClientCall.Listener<A> {
        final ClientCall<?, A> call;
        final boolean single;
        private final Function<A, String> value;
        private final BlockingQueue<Object> said = new LinkedBlockingQueue<>();

        /** @param value what a message says; null if it says nothing that is asked for */
        OpenCall(ClientCall<?, A> call, boolean single, Function<A, String> value) {
            this.call = call;
            this.single = single;
            this.value = value;
        }

        @Override
        public void onMessage(A message) {
            String text = value.apply(message);
            if (text == null) {
                call.request(1);
            } else {
                said.add(text);
            }
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            said.add(status);
        }

        String read() throws IOException {
            try {
                call.request(1);
                Object next = said.take();
                if (next instanceof Status status) {
                    throw KvorumException.withText(
                            StatusCode.ofNumber(status.getCode().value()), String.valueOf(status.getDescription()));
                }
                return (String) next;
            } catch (InterruptedException interrupted) {
                throw new IOException(interrupted);
            }
        }
    }

    private <Q, A> void send(MethodDescriptor<Q, A> method, Q request, Function<A, String> value) {
        CallOptions options = timeout.isZero()
                ? CallOptions.DEFAULT
                : CallOptions.DEFAULT.withDeadlineAfter(timeout.toMillis(), TimeUnit.MILLISECONDS);
        ClientCall<Q, A> call = channel.newCall(method, options);
        boolean single = method.getType() == MethodDescriptor.MethodType.UNARY;
        OpenCall<A> opened = new OpenCall<>(call, single, value);
        call.start(opened, metadata);
        call.sendMessage(request);
        if (single) {
            call.halfClose();
        }
        open.add(opened);
    }

    @Override
    public void put(String key, String value) {
        PutRequest put = PutRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(key))
                .setValue(ByteString.copyFromUtf8(value))
                .build();
        send(KVGrpc.getPutMethod(), put, done -> "");
    }

    @Override
    public void get(String key) {
        RangeRequest get =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        send(KVGrpc.getRangeMethod(), get, GrpcTransportClient::value);
    }

    private static String value(RangeResponse found) {
        return found.getKvsCount() == 0 ? "" : found.getKvs(0).getValue().toStringUtf8();
    }

    @Override
    public void watch(String key) {
        WatchRequest watch = WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .build();
        send(
                WatchGrpc.getWatchMethod(),
                watch,
                changes -> changes.getEventsCount() == 0
                        ? null
                        : changes.getEvents(0).getKv().getValue().toStringUtf8());
    }

    @Override
    public void addWatcher(String key) throws IOException {
        if (watchers == null) {
            watchers = channel.newCall(WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
            watchers.start(
                    new ClientCall.Listener<>() {
                        @Override
                        public void onReady() {
                            writable.release();
                        }
                    },
                    metadata);
        }
        while (!watchers.isReady()) {
            if (channel.isShutdown()) {
                throw new IOException("the client is closed");
            }
            writable.acquireUninterruptibly();
        }
        watchers.sendMessage(WatchRequest.newBuilder()
                .setCreateRequest(WatchCreateRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)))
                .build());
    }

    @Override
    public String read() throws IOException {
        OpenCall<?> oldest = open.element();
        if (oldest.single) {
            open.remove();
        }
        return oldest.read();
    }

    @Override
    public void cancel() {
        open.forEach(each -> each.call.cancel("given up", null));
        open.clear();
    }

    @Override
    public void useToken(String token) {
        metadata.put(Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER), token);
    }

    @Override
    public void useTimeout(Duration newTimeout) {
        timeout = newTimeout;
    }

    @Override
    public void close() {
        channel.shutdownNow();
        writable.release();
    }
}
