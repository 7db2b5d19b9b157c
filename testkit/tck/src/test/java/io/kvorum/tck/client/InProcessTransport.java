package io.kvorum.tck.client;

import io.kvorum.api.rpc.Services;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportContext;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** A client transport without sockets: clients of the same process call its connections. */
final class InProcessTransport implements ClientTransport {
    private static final Map<Integer, InProcessTransport> LISTENING = new ConcurrentHashMap<>();
    private static final AtomicInteger FREE_PORT = new AtomicInteger(10_000);

    private final ClientTransportContext context;
    private final Set<InProcessConnection> connections = ConcurrentHashMap.newKeySet();
    private int port;
    private volatile Services services;

    InProcessTransport(ClientTransportContext context) {
        this.context = context;
    }

    static InProcessConnection connect(URI url) throws IOException {
        InProcessTransport transport = LISTENING.get(url.getPort());
        if (transport == null) {
            throw new IOException("nobody listens at " + url);
        }
        InProcessConnection connection = new InProcessConnection(transport);
        transport.connections.add(connection);
        return connection;
    }

    ClientTransportContext context() {
        return context;
    }

    /** Those to call; null while there are none. */
    Services services() {
        return services;
    }

    void forget(InProcessConnection connection) {
        connections.remove(connection);
    }

    @Override
    public void bind() {
        int asked = URI.create(context.endpoints().get(0).url()).getPort();
        port = asked == 0 ? FREE_PORT.incrementAndGet() : asked;
        if (LISTENING.putIfAbsent(port, this) != null) {
            throw new ComponentException("port " + port + " is in use");
        }
    }

    @Override
    public List<String> boundUrls() {
        return List.of("in-process://node:" + port);
    }

    @Override
    public void serve(Services toCall) {
        services = toCall;
        connections.forEach(InProcessConnection::begin);
    }

    @Override
    public void drain(Duration limit) {
        LISTENING.remove(port, this);
        long end = System.nanoTime() + limit.toNanos();
        connections.forEach(connection -> connection.drain(end));
        close();
    }

    @Override
    public void close() {
        LISTENING.remove(port, this);
        connections.forEach(InProcessConnection::hangUp);
    }
}
