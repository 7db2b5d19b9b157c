package io.kvorum.e2e.client.recipe;

import com.google.protobuf.Empty;
import com.google.protobuf.InvalidProtocolBufferException;
import io.grpc.CallOptions;
import io.grpc.ClientCall;
import io.grpc.HandlerRegistry;
import io.grpc.ManagedChannel;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerCall;
import io.grpc.ServerMethodDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.protobuf.ProtoUtils;
import io.grpc.stub.ClientCalls;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A gRPC proxy on the loopback address that can fail all calls with one of etcd's errors. */
final class FailingProxy implements AutoCloseable {
    /** An empty message keeps all fields as unknown ones, so it can carry any other. */
    private static final MethodDescriptor.Marshaller<Empty> ANY = ProtoUtils.marshaller(Empty.getDefaultInstance());

    private final ManagedChannel member;
    private final Server server;
    private final Set<Relay> open = ConcurrentHashMap.newKeySet();
    private final Set<String> watchRequests = ConcurrentHashMap.newKeySet();
    private final AtomicInteger failures = new AtomicInteger();
    private final AtomicInteger transactions = new AtomicInteger();
    private final Queue<CompletableFuture<Runnable>> withheld = new ConcurrentLinkedQueue<>();
    private volatile Runnable beforeDeletion = () -> {};
    private volatile Optional<Status> error = Optional.empty();

    FailingProxy(String endpoint) throws IOException {
        member = NettyChannelBuilder.forAddress(
                        "127.0.0.1", URI.create(endpoint).getPort())
                .usePlaintext()
                .build();
        server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .fallbackHandlerRegistry(new HandlerRegistry() {
                    @Override
                    public ServerMethodDefinition<?, ?> lookupMethod(String name, @Nullable String authority) {
                        MethodDescriptor<Empty, Empty> method = MethodDescriptor.newBuilder(ANY, ANY)
                                .setType(MethodDescriptor.MethodType.UNKNOWN)
                                .setFullMethodName(name)
                                .build();
                        return ServerMethodDefinition.create(method, (call, headers) -> new Relay(call).start(headers));
                    }
                })
                .build()
                .start();
    }

    String endpoint() {
        return "http://127.0.0.1:" + server.getPort();
    }

    /** Ends the open calls with this error, and all new ones until {@link #repair}. */
    void failWith(ErrorCode code) {
        Status status = Status.fromCodeValue(code.status().number()).withDescription(code.text());
        error = Optional.of(status);
        open.forEach(relay -> relay.end(status));
    }

    void repair() {
        error = Optional.empty();
    }

    /** Keeps the next transaction with a put from the member, and never responds to it. The result passes it on. */
    CompletableFuture<Runnable> withholdNextWrite() {
        CompletableFuture<Runnable> write = new CompletableFuture<>();
        withheld.add(write);
        return write;
    }

    /** Runs the action before it passes on each transaction with a deletion. */
    void beforeDeletions(Runnable action) {
        beforeDeletion = action;
    }

    /** Whether a watch request has contained this text. */
    boolean hasWatched(String text) {
        return watchRequests.stream().anyMatch(request -> request.contains(text));
    }

    /** The number of new calls that it has failed. */
    int failures() {
        return failures.get();
    }

    int transactions() {
        return transactions.get();
    }

    @Override
    public void close() {
        server.shutdownNow();
        member.shutdownNow();
    }

    private final class Relay extends ServerCall.Listener<Empty> {
        private final ServerCall<Empty, Empty> incoming;
        private final ClientCall<Empty, Empty> outgoing;
        private boolean ended;

        Relay(ServerCall<Empty, Empty> incoming) {
            this.incoming = incoming;
            this.outgoing = member.newCall(incoming.getMethodDescriptor(), CallOptions.DEFAULT);
        }

        synchronized Relay start(Metadata headers) {
            open.add(this);
            outgoing.start(new Responses(), headers);
            outgoing.request(Integer.MAX_VALUE);
            incoming.request(Integer.MAX_VALUE);
            error.ifPresent(status -> {
                failures.incrementAndGet();
                end(status);
            });
            return this;
        }

        synchronized void end(Status status) {
            unlessEnded(() -> incoming.close(status, new Metadata()));
            onCancel();
        }

        private synchronized void unlessEnded(Runnable action) {
            if (!ended) {
                action.run();
            }
        }

        @Override
        public void onMessage(Empty request) {
            if (incoming.getMethodDescriptor().getFullMethodName().endsWith("/Watch")) {
                watchRequests.add(new String(request.toByteArray(), StandardCharsets.ISO_8859_1));
            }
            if (incoming.getMethodDescriptor().getFullMethodName().endsWith("/Txn")) {
                transactions.incrementAndGet();
            }
            CompletableFuture<Runnable> write = has(request, RequestOp::hasRequestPut) ? withheld.poll() : null;
            if (write != null) {
                onCancel();
                write.complete(() -> ClientCalls.blockingUnaryCall(
                        member, incoming.getMethodDescriptor(), CallOptions.DEFAULT, request));
            }
            if (has(request, RequestOp::hasRequestDeleteRange)) {
                beforeDeletion.run();
            }
            unlessEnded(() -> outgoing.sendMessage(request));
        }

        private boolean has(Empty request, Predicate<RequestOp> operation) {
            try {
                return incoming.getMethodDescriptor().getFullMethodName().endsWith("/Txn")
                        && TxnRequest.parseFrom(request.toByteString()).getSuccessList().stream()
                                .anyMatch(operation);
            } catch (InvalidProtocolBufferException malformed) {
                throw new AssertionError(malformed);
            }
        }

        @Override
        public void onHalfClose() {
            unlessEnded(outgoing::halfClose);
        }

        @Override
        public synchronized void onCancel() {
            ended = true;
            open.remove(this);
            outgoing.cancel("the call has ended", null);
        }

        private final class Responses extends ClientCall.Listener<Empty> {
            @Override
            public void onHeaders(Metadata headers) {
                unlessEnded(() -> incoming.sendHeaders(headers));
            }

            @Override
            public void onMessage(Empty response) {
                unlessEnded(() -> incoming.sendMessage(response));
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                end(status);
            }
        }
    }
}
