package io.kvorum.transport.netty;

import io.kvorum.api.rpc.Services;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.Connection;
import io.kvorum.spi.client.ConnectionHandler;
import io.kvorum.spi.client.ListenUrls;
import io.kvorum.spi.runtime.Metrics;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The sockets of a plug-in's protocol. Each accepted connection becomes a {@link HandlerConnection}. */
final class HandlerTransport implements ClientTransport, ClientProtocol {
    private static final Logger LOG = LoggerFactory.getLogger(HandlerTransport.class);

    private final ClientTransportContext context;
    private final ListenUrls urls;
    private final Function<Connection, ConnectionHandler> handlers;
    private final boolean greets;
    private final HandlerCode code;
    private final ProtocolGate gate = new ProtocolGate(this);
    private final ChannelGroup sockets = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final Set<HandlerConnection> connections = ConcurrentHashMap.newKeySet();
    private final List<String> boundUrls = new ArrayList<>();
    private volatile Services services;
    private volatile boolean stopped;

    HandlerTransport(
            ClientTransportContext context,
            ListenUrls urls,
            Function<Connection, ConnectionHandler> handlers,
            boolean greets) {
        this.greets = greets;
        this.context = context;
        this.urls = urls;
        this.handlers = handlers;
        Metrics metrics = context.runtime().metrics();
        metrics.gauge(
                "kvorum_listener_connections",
                "Open connections of a plug-in's protocol.",
                connections::size,
                "protocol",
                name());
        code = new HandlerCode(metrics, name());
    }

    @Override
    public void bind() {
        HandlerCode.runAsServer(() -> urls.urls().forEach(this::openSocket));
    }

    private void openSocket(URI url) {
        boolean tls = urls.usesTls(url);
        if (tls && context.tls().isEmpty()) {
            throw new ComponentException("cannot listen on " + url + ": TLS needs --cert-file and --key-file");
        }
        ListenAddress address = ListenAddress.tcp(url);
        Channel socket =
                ClientListener.of(context).bindDedicated(address, tls ? context.tls() : Optional.empty(), gate, greets);
        sockets.add(socket);
        boundUrls.add(address.boundAs(socket.localAddress()));
    }

    @Override
    public List<String> boundUrls() {
        return List.copyOf(boundUrls);
    }

    @Override
    public Encryption encryption(String url) {
        return urls.usesTls(URI.create(url)) ? Encryption.TLS : Encryption.NONE;
    }

    @Override
    public void serve(Services served) {
        services = served;
        gate.open();
    }

    @Override
    public String name() {
        return urls.scheme();
    }

    @Override
    public String applicationProtocol() {
        return urls.scheme();
    }

    @Override
    public ProtocolMatch match(ByteBuf firstBytes) {
        return ProtocolMatch.YES;
    }

    @Override
    public void install(Channel channel, Runnable begin) {
        HandlerConnection connection = new HandlerConnection(channel, context, services, code, this::report);
        channel.pipeline().addLast(connection);
        // Added before the check, so that a concurrent drain or close cannot miss it.
        connections.add(connection);
        connection.ended().addListener(ended -> connections.remove(connection));
        if (stopped) {
            connection.abort();
            return;
        }
        connection.start(handlers);
        begin.run();
        EarlyHalfClose.release(channel);
    }

    private void report(Throwable failure) {
        LOG.warn("closed a client connection because its {} handler failed", name(), failure);
    }

    @Override
    public void drain(Duration limit) {
        stopAccepting();
        connections.forEach(connection -> connection.execute(connection::close));
        awaitConnections(limit);
        close();
    }

    @Override
    public void close() {
        stopAccepting();
        connections.forEach(HandlerConnection::abort);
        awaitConnections(Duration.ofSeconds(1));
    }

    private void awaitConnections(Duration limit) {
        long start = System.nanoTime();
        for (HandlerConnection connection : connections) {
            long left = TimeUnit.NANOSECONDS.convert(limit) - (System.nanoTime() - start);
            connection.ended().awaitUninterruptibly(left, TimeUnit.NANOSECONDS);
        }
    }

    private void stopAccepting() {
        stopped = true;
        sockets.close().awaitUninterruptibly();
        // Connections that still wait for serve() reach install(), which closes them.
        gate.open();
    }
}
