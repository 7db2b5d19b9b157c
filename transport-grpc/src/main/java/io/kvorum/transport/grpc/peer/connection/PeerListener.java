package io.kvorum.transport.grpc.peer.connection;

import io.grpc.InsecureServerCredentials;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.kvorum.spi.ComponentException;
import io.kvorum.transport.grpc.peer.wire.ArrivingBytes;
import io.kvorum.transport.grpc.peer.wire.PeerMethod;
import io.kvorum.transport.netty.socket.HeapBuffers;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelOption;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The peer port: it offers the peer protocol and nothing else. For the starting and stopping thread. */
public final class PeerListener {
    private static final Logger LOG = LoggerFactory.getLogger(PeerListener.class);

    /** A connection that has said nothing for so long, or has no stream, is closed. */
    private static final Duration SILENCE = Duration.ofSeconds(10);

    private static final int CALLS_PER_CONNECTION_MAX = 8_192;
    private static final long CLOSE_SECONDS = 5;

    private final PeerEnvironment environment;
    private final List<PeerAddress> addresses;
    private Server server;

    /** @param addresses where to listen */
    public PeerListener(PeerEnvironment environment, List<PeerAddress> addresses) {
        this.environment = environment;
        this.addresses = addresses;
    }

    /**
     * Opens the sockets. Blocks.
     *
     * @throws ComponentException if an address cannot be bound
     */
    public void start(ServerServiceDefinition service) {
        if (addresses.isEmpty()) {
            throw new ComponentException("no peer URL to listen on; set --listen-peer-urls");
        }
        List<Bound> bound = addresses.stream()
                .map(address -> new Bound(address.resolve(), address.secure()))
                .toList();
        List<InetSocketAddress> sockets =
                bound.stream().map(Bound::socket).distinct().toList();
        // In plain text as far as gRPC knows: what stands before it decrypts.
        NettyServerBuilder builder = NettyServerBuilder.forAddress(sockets.get(0), InsecureServerCredentials.create());
        sockets.stream().skip(1).forEach(builder::addListenAddress);
        StrayLog strays = new StrayLog(
                environment.runtime().metrics(), environment.runtime().clock(), LOG::warn);
        ArrivingConnections arriving = new ArrivingConnections(
                environment.runtime().metrics(), strays, connection -> entrance(connection, bound));
        builder.bossEventLoopGroup(environment.loops().group())
                .workerEventLoopGroup(environment.loops().group())
                .channelFactory(() -> arriving.watch(environment.loops().newServerChannel()))
                .withChildOption(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new AdaptiveRecvByteBufAllocator(
                                AdaptiveRecvByteBufAllocator.DEFAULT_MINIMUM,
                                AdaptiveRecvByteBufAllocator.DEFAULT_INITIAL,
                                PeerConnections.SOCKET_IO_BYTES))
                .directExecutor()
                .addService(service)
                .fallbackHandlerRegistry(new ForeignMethods(strays))
                .addStreamTracerFactory(new ArrivingBytes(arrivingBytesMax()))
                .decompressorRegistry(PeerMethod.UNCOMPRESSED)
                .maxInboundMessageSize(environment.settings().messageBytesMax())
                .maxInboundMetadataSize(PeerConnections.METADATA_BYTES_MAX)
                .maxConcurrentCallsPerConnection(CALLS_PER_CONNECTION_MAX)
                .flowControlWindow(PeerConnections.WINDOW_BYTES)
                .handshakeTimeout(environment.timeout(SILENCE).toMillis(), TimeUnit.MILLISECONDS)
                .maxConnectionIdle(environment.timeout(SILENCE).toMillis(), TimeUnit.MILLISECONDS)
                .permitKeepAliveTime(PeerConnections.KEEP_ALIVE_SECONDS / 2, TimeUnit.SECONDS)
                .permitKeepAliveWithoutCalls(true)
                .keepAliveTime(PeerConnections.KEEP_ALIVE_SECONDS, TimeUnit.SECONDS)
                .keepAliveTimeout(
                        environment.timeout(PeerConnections.KEEP_ALIVE_TIMEOUT).toMillis(), TimeUnit.MILLISECONDS);
        HeapBuffers.allocator().ifPresent(heap -> builder.withChildOption(ChannelOption.ALLOCATOR, heap));
        server = builder.build();
        try {
            server.start();
        } catch (IOException cause) {
            throw new ComponentException("cannot listen on " + urls() + " for other members: " + reason(cause), cause);
        }
    }

    /** A socket, and whether TLS is spoken there; one may be there with and without. */
    private record Bound(InetSocketAddress socket, boolean secure) {
        /** Whether a connection to this local address came in here; port 0 was any. */
        boolean took(SocketAddress local) {
            return local instanceof InetSocketAddress here
                    && (socket.getPort() == 0 || socket.getPort() == here.getPort())
                    && (socket.getAddress().isAnyLocalAddress()
                            || socket.getAddress().equals(here.getAddress()));
        }
    }

    private Optional<ChannelHandler> entrance(Channel connection, List<Bound> bound) {
        SocketAddress local = connection.localAddress();
        boolean plain = bound.stream().anyMatch(one -> !one.secure && one.took(local));
        boolean secure = bound.stream().anyMatch(one -> one.secure && one.took(local));
        return secure ? Optional.of(environment.security().entrance(plain)) : Optional.empty();
    }

    /** One message of full length fits in any case. */
    private long arrivingBytesMax() {
        return environment.settings().messageBytesMax() + environment.settings().arrivingBytesMax();
    }

    private String urls() {
        return String.join(", ", addresses.stream().map(PeerAddress::url).toList());
    }

    private static String reason(IOException failure) {
        return String.valueOf((failure.getCause() == null ? failure : failure.getCause()).getMessage());
    }

    /** Closes sockets and connections; waits a few seconds. May be repeated. */
    public void close() {
        if (server == null) {
            return;
        }
        try {
            server.shutdownNow().awaitTermination(CLOSE_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
