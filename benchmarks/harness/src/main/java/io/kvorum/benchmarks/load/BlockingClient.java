package io.kvorum.benchmarks.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * etcd's calls for callers that examine the response. A failed call throws {@link io.grpc.StatusRuntimeException}. Thread-safe.
 *
 * @param timeoutSeconds for each call
 */
public record BlockingClient(Channel channel, long timeoutSeconds) {
    /** As both the key and the end of a range, selects all keys. */
    public static final ByteString ALL_KEYS = ByteString.copyFrom(new byte[1]);

    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);

    public RangeResponse range(RangeRequest request) {
        return call("KV/Range", request, RangeResponse.parser());
    }

    /** Counts the keys that {@link #keysUnder} selects. */
    public long count(String prefix) {
        return range(keysUnder(prefix).setCountOnly(true).build()).getCount();
    }

    /** Deletes the keys that {@link #keysUnder} selects. */
    public void deleteUnder(String prefix) {
        RangeRequest.Builder keys = keysUnder(prefix);
        call(
                "KV/DeleteRange",
                DeleteRangeRequest.newBuilder()
                        .setKey(keys.getKey())
                        .setRangeEnd(keys.getRangeEnd())
                        .build());
    }

    /** Selects the keys under a prefix that ends with a slash, or all keys if it is empty. */
    public static RangeRequest.Builder keysUnder(String prefix) {
        if (prefix.isEmpty()) {
            return RangeRequest.newBuilder().setKey(ALL_KEYS).setRangeEnd(ALL_KEYS);
        }
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(ByteString.copyFromUtf8(prefix.substring(0, prefix.length() - 1) + '0'));
    }

    public TxnResponse txn(TxnRequest request) {
        return call("KV/Txn", request, TxnResponse.parser());
    }

    /** Returns when the history has been removed from the storage. */
    public void compact(long revision) {
        CompactionRequest.Builder request = CompactionRequest.newBuilder().setRevision(revision);
        call("KV/Compact", request.setPhysical(true).build());
    }

    /** Compacts up to the current revision. */
    public void compact() {
        compact(range(keysUnder("no-such-keys/").build()).getHeader().getRevision());
    }

    /** Returns the lease's ID. */
    public long grantLease(long ttlSeconds) {
        Message request = LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build();
        return call("Lease/LeaseGrant", request, LeaseGrantResponse.parser()).getID();
    }

    /** Returns an interceptor that adds the user's token to calls. */
    public ClientInterceptor logIn(String user, String password) {
        Message request = AuthenticateRequest.newBuilder()
                .setName(user)
                .setPassword(password)
                .build();
        return withToken(call("Auth/Authenticate", request, AuthenticateResponse.parser())
                .getToken());
    }

    public static ClientInterceptor withToken(String token) {
        Metadata headers = new Metadata();
        headers.put(TOKEN, token);
        return MetadataUtils.newAttachHeadersInterceptor(headers);
    }

    public StatusResponse status() {
        return call("Maintenance/Status", StatusRequest.getDefaultInstance(), StatusResponse.parser());
    }

    public void defragment() {
        call("Maintenance/Defragment", DefragmentRequest.getDefaultInstance());
    }

    /** Calls a method such as {@code KV/Put}, and discards the response. */
    public void call(String method, Message request) {
        call(RawCalls.method(method, MethodType.UNARY, false), request.toByteArray());
    }

    public <T> T call(String method, Message request, Parser<T> response) {
        return parse(method, call(RawCalls.method(method, MethodType.UNARY, true), request.toByteArray()), response);
    }

    public <T> T call(MethodDescriptor<byte[], T> method, byte[] request) {
        return ClientCalls.blockingUnaryCall(channel, method, options(), request);
    }

    /** Passes on each response of a call, and returns at its end. */
    public <T> void stream(MethodDescriptor<byte[], T> method, byte[] request, Consumer<T> responses) {
        ClientCalls.blockingServerStreamingCall(channel, method, options(), request)
                .forEachRemaining(responses);
    }

    /** Starts a call and returns at once. */
    public <T> CompletableFuture<T> start(String method, Message request, Parser<T> response) {
        return start(RawCalls.method(method, MethodType.UNARY, true), request.toByteArray())
                .thenApply(bytes -> parse(method, bytes, response));
    }

    /** The result waits for the call's status, and fails with a {@link io.grpc.StatusRuntimeException}. */
    public <T> CompletableFuture<T> start(MethodDescriptor<byte[], T> method, byte[] request) {
        CompletableFuture<T> response = new CompletableFuture<>();
        CompletableFuture<T> result = new CompletableFuture<>();
        RawCalls.send(channel.newCall(method, options()), request, RawCalls.listener(response::complete, status -> {
            if (status.isOk() && response.isDone()) {
                result.complete(response.join());
            } else {
                result.completeExceptionally(status.asRuntimeException());
            }
        }));
        return result;
    }

    public static <T> T parse(String method, byte[] response, Parser<T> parser) {
        try {
            return parser.parseFrom(response);
        } catch (InvalidProtocolBufferException malformed) {
            throw new IllegalStateException("the response to " + method + " is malformed", malformed);
        }
    }

    private CallOptions options() {
        return CallOptions.DEFAULT.withDeadlineAfter(timeoutSeconds, TimeUnit.SECONDS);
    }
}
