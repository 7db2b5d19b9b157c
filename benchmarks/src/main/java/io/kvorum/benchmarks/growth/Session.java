package io.kvorum.benchmarks.growth;

import com.google.common.base.Preconditions;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.Status;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.PutResponse;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.benchmarks.load.LoadConnections;
import io.kvorum.benchmarks.load.RawCalls;
import io.kvorum.benchmarks.load.Workload;
import java.util.HexFormat;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;

/** One run of an operation on one server: its connections, its own range of keys, and its stopwatch. */
public final class Session implements AutoCloseable {
    static final long TIMEOUT_SECONDS = 120;

    private static final int CONNECTIONS = 10;
    private static final int CALLS_IN_FLIGHT = 100;
    private static final AtomicInteger SESSIONS = new AtomicInteger();

    private final String prefix = "growth/" + SESSIONS.incrementAndGet();
    private final IntFunction<LoadConnections> connector;
    private final LoadConnections connections;
    private final Stopwatch stopwatch;

    /** Connects; the connector opens a given number of connections to the server. */
    public Session(IntFunction<LoadConnections> connector, Stopwatch stopwatch) throws InterruptedException {
        this.connector = connector;
        this.connections = connector.apply(CONNECTIONS);
        this.stopwatch = stopwatch;
        forEach(CONNECTIONS, n -> call(n, "KV/Range", allKeys().build(), RangeResponse.parser()));
    }

    public Stopwatch stopwatch() {
        return stopwatch;
    }

    /** Further connections, which the caller closes. */
    LoadConnections connect(int count) {
        return connector.apply(count);
    }

    Channel channel(int client) {
        return connections.of(client);
    }

    /** Keys sort by their numbers, and all begin with this name and a slash. */
    ByteString name() {
        return ByteString.copyFromUtf8(prefix);
    }

    ByteString key(int number) {
        return ByteString.copyFromUtf8(prefix + "/" + HexFormat.of().toHexDigits(number));
    }

    RangeRequest.Builder allKeys() {
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix + "/"))
                .setRangeEnd(ByteString.copyFromUtf8(prefix + "0"));
    }

    RangeResponse range(RangeRequest.Builder request) {
        return call(0, "KV/Range", request.build(), RangeResponse.parser()).join();
    }

    /** Returns the revision of the put. */
    long put(int key) {
        return call(0, "KV/Put", putOf(key), PutResponse.parser())
                .join()
                .getHeader()
                .getRevision();
    }

    /** Puts the keys from 0 on, in transactions. */
    void fill(int keys) throws InterruptedException {
        forEach((keys - 1) / Workload.BATCH_KEYS + 1, batch -> {
            TxnRequest.Builder puts = TxnRequest.newBuilder();
            for (int n = batch * Workload.BATCH_KEYS; n < Math.min(keys, (batch + 1) * Workload.BATCH_KEYS); n++) {
                puts.addSuccess(RequestOp.newBuilder().setRequestPut(putOf(n)));
            }
            return call(batch, "KV/Txn", puts.build(), TxnResponse.parser());
        });
    }

    private PutRequest putOf(int key) {
        byte[] value = new byte[Workload.VALUE_BYTES];
        new SplittableRandom(key).nextBytes(value);
        return PutRequest.newBuilder()
                .setKey(key(key))
                .setValue(ByteString.copyFrom(value))
                .build();
    }

    <T> CompletableFuture<T> call(int client, String method, Message request, Parser<T> response) {
        return call(channel(client), RawCalls.method(method, MethodType.UNARY, true), request, response);
    }

    static <T> CompletableFuture<T> call(
            Channel channel, MethodDescriptor<byte[], byte[]> method, Message request, Parser<T> parser) {
        CompletableFuture<byte[]> response = new CompletableFuture<>();
        CallOptions options = CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS);
        RawCalls.send(channel.newCall(method, options), request.toByteArray(), new ClientCall.Listener<>() {
            @Override
            public void onMessage(byte[] message) {
                response.complete(message);
            }

            @Override
            public void onClose(Status status, Metadata trailers) {
                if (!response.isDone()) {
                    response.completeExceptionally(status.augmentDescription(method.getFullMethodName())
                            .asException());
                }
            }
        });
        return response.thenApply(message -> parse(parser, message));
    }

    static <T> T parse(Parser<T> parser, byte[] message) {
        try {
            return parser.parseFrom(message);
        } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalStateException("a response is malformed", malformed);
        }
    }

    /** Makes calls with the numbers from 0 on, a hundred at a time, and waits for all. Stops at the first failure. */
    static void forEach(int count, IntFunction<CompletableFuture<?>> call) throws InterruptedException {
        Semaphore free = new Semaphore(CALLS_IN_FLIGHT);
        AtomicReference<Throwable> failed = new AtomicReference<>();
        for (int n = 0; n < count && failed.get() == null; n++) {
            free.acquire();
            var unused = call.apply(n).whenComplete((response, failure) -> {
                failed.compareAndSet(null, failure);
                free.release();
            });
        }
        free.acquire(CALLS_IN_FLIGHT);
        Throwable failure = failed.get();
        if (failure != null) {
            throw new IllegalStateException(failure.getMessage(), failure);
        }
    }

    static void expect(String what, Object expected, Object actual) {
        Preconditions.checkState(
                Objects.equals(expected, actual), "%s: expected %s, but got %s", what, expected, actual);
    }

    @Override
    public void close() {
        connections.close();
    }
}
