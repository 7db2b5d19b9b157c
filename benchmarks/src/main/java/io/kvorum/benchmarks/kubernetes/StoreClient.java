package io.kvorum.benchmarks.kubernetes;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.Parser;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.MetadataUtils;
import io.kvorum.api.etcdserverpb.AuthenticateRequest;
import io.kvorum.api.etcdserverpb.AuthenticateResponse;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.CompactionResponse;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeResponse;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantResponse;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.StatusRequest;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.benchmarks.load.BlockingCalls;
import io.kvorum.benchmarks.load.LoadConnections;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The connections to the store under test, and the blocking calls that need no tuning. Thread-safe. */
final class StoreClient implements AutoCloseable {
    /** Each has its own connection, so that a list does not delay the writes in the client. */
    enum Connection {
        PODS,
        LEASES,
        EVENTS,
        POD_WATCH,
        LEASE_WATCH,
        EVENT_WATCH,
        LISTS,
        CONTROL
    }

    private static final List<Connection> CONNECTIONS = List.of(Connection.values());
    private static final Metadata.Key<String> TOKEN = Metadata.Key.of("token", Metadata.ASCII_STRING_MARSHALLER);
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(30);

    private final LoadConnections connections;
    private volatile @Nullable String token;

    /** @param builders the address and the security settings of each connection, by its number */
    StoreClient(IntFunction<NettyChannelBuilder> builders) {
        connections = new LoadConnections(CONNECTIONS.size(), builders);
    }

    static StoreClient onLoopback(int port) {
        return new StoreClient(
                i -> NettyChannelBuilder.forTarget("dns:///127.0.0.1:" + port).usePlaintext());
    }

    static CallOptions timeout() {
        return CallOptions.DEFAULT.withDeadlineAfter(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    /** For requests whose duration grows with the store. */
    static CallOptions longTimeout() {
        return CallOptions.DEFAULT.withDeadlineAfter(LONG_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
    }

    /** Whether the status indicates an overloaded or temporarily unavailable store. */
    static boolean isTransient(Status status) {
        return status.getCode() == Status.Code.UNAVAILABLE
                || status.getCode() == Status.Code.DEADLINE_EXCEEDED
                || String.valueOf(status.getDescription()).contains("too many requests");
    }

    Channel channel(Connection connection) {
        Channel channel = anonymous(connection);
        String current = token;
        if (current == null) {
            return channel;
        }
        Metadata headers = new Metadata();
        headers.put(TOKEN, current);
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }

    private Channel anonymous(Connection connection) {
        return connections.of(CONNECTIONS.indexOf(connection));
    }

    /** Later calls use the new token. */
    void logIn(String user, String password) {
        Message request = AuthenticateRequest.newBuilder()
                .setName(user)
                .setPassword(password)
                .build();
        token = BlockingCalls.call(
                        anonymous(Connection.CONTROL),
                        "Auth/Authenticate",
                        timeout(),
                        request,
                        AuthenticateResponse.parser())
                .getToken();
    }

    StatusResponse status() {
        return call("Maintenance/Status", timeout(), StatusRequest.getDefaultInstance(), StatusResponse.parser());
    }

    /** A linearizable count of the objects; the header has the current revision. */
    RangeResponse count(Resource resource) {
        Message request = RangeRequest.newBuilder()
                .setKey(resource.start())
                .setRangeEnd(resource.end())
                .setCountOnly(true)
                .build();
        return call("KV/Range", longTimeout(), request, RangeResponse.parser());
    }

    long grantLease(long ttlSeconds) {
        Message request = LeaseGrantRequest.newBuilder().setTTL(ttlSeconds).build();
        return call("Lease/LeaseGrant", timeout(), request, LeaseGrantResponse.parser())
                .getID();
    }

    /** Returns when the history has been removed from the storage. */
    void compact(long revision) {
        Message request = CompactionRequest.newBuilder()
                .setRevision(revision)
                .setPhysical(true)
                .build();
        call("KV/Compact", longTimeout(), request, CompactionResponse.parser());
    }

    void deleteUnder(String prefix) {
        Message request = DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(Resource.endOf(prefix))
                .build();
        call("KV/DeleteRange", timeout(), request, DeleteRangeResponse.parser());
    }

    private <T> T call(String method, CallOptions options, Message request, Parser<T> parser) {
        return BlockingCalls.call(channel(Connection.CONTROL), method, options, request, parser);
    }

    @Override
    public void close() {
        connections.close();
    }
}
