package io.kvorum.benchmarks.kubernetes;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Status;
import io.grpc.netty.NettyChannelBuilder;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.StatusResponse;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.LoadConnections;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The connections to the store under test, and the blocking calls that set up and maintain a run. Thread-safe. */
final class StoreClient implements AutoCloseable {
    /** Each kind of traffic has its own connection, so that a list does not delay the writes in the client. */
    enum Connection {
        PODS,
        LEASES,
        EVENTS,
        POD_WATCH,
        LEASE_WATCH,
        EVENT_WATCH,
        LISTS,
        GETS,
        CONTROL
    }

    private static final List<Connection> CONNECTIONS = List.of(Connection.values());
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration LONG_TIMEOUT = Duration.ofMinutes(30);

    private final LoadConnections connections;
    private volatile @Nullable ClientInterceptor token;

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
        ClientInterceptor current = token;
        return current == null ? channel : ClientInterceptors.intercept(channel, current);
    }

    private Channel anonymous(Connection connection) {
        return connections.of(CONNECTIONS.indexOf(connection));
    }

    /** Later calls use the new token. */
    void logIn(String user, String password) {
        token = new BlockingClient(anonymous(Connection.CONTROL), TIMEOUT.toSeconds()).logIn(user, password);
    }

    StatusResponse status() {
        return control(TIMEOUT).status();
    }

    /** A linearizable count of the objects; the header has the current revision. */
    RangeResponse count(Resource resource) {
        RangeRequest request = RangeRequest.newBuilder()
                .setKey(resource.start())
                .setRangeEnd(resource.end())
                .setCountOnly(true)
                .build();
        return control(LONG_TIMEOUT).range(request);
    }

    long grantLease(long ttlSeconds) {
        return control(TIMEOUT).grantLease(ttlSeconds);
    }

    /** Returns when the history has been removed from the storage. */
    void compact(long revision) {
        control(LONG_TIMEOUT).compact(revision);
    }

    void deleteUnder(String prefix) {
        Message request = DeleteRangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(prefix))
                .setRangeEnd(Resource.endOf(prefix))
                .build();
        control(TIMEOUT).call("KV/DeleteRange", request);
    }

    private BlockingClient control(Duration timeout) {
        return new BlockingClient(channel(Connection.CONTROL), timeout.toSeconds());
    }

    @Override
    public void close() {
        connections.close();
    }
}
