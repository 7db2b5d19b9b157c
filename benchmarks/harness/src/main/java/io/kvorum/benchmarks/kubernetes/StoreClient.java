package io.kvorum.benchmarks.kubernetes;

import io.grpc.Channel;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.Status;
import io.kvorum.benchmarks.load.BlockingClient;
import io.kvorum.benchmarks.load.LoadConnections;
import java.util.List;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/** The connections to the store under test. Thread-safe. */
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
    private static final long TIMEOUT_SECONDS = 60;
    private static final long LONG_TIMEOUT_SECONDS = 1_800;

    private final LoadConnections connections;
    private volatile @Nullable ClientInterceptor token;

    /** @param connector opens a given number of connections */
    StoreClient(IntFunction<LoadConnections> connector) {
        connections = connector.apply(CONNECTIONS.size());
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

    /** Opens all connections, which gRPC would otherwise do at their first calls. */
    void connect() {
        CONNECTIONS.forEach(connection -> on(connection).status());
    }

    /** Later calls use the new token. */
    void logIn(String user, String password) {
        token = new BlockingClient(anonymous(Connection.CONTROL), TIMEOUT_SECONDS).logIn(user, password);
    }

    BlockingClient on(Connection connection) {
        return new BlockingClient(channel(connection), TIMEOUT_SECONDS);
    }

    /** For requests whose duration grows with the store. */
    BlockingClient withLongTimeout(Connection connection) {
        return new BlockingClient(channel(connection), LONG_TIMEOUT_SECONDS);
    }

    @Override
    public void close() {
        connections.close();
    }
}
