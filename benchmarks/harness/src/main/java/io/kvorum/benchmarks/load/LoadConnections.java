package io.kvorum.benchmarks.load;

import io.grpc.ClientInterceptor;
import io.grpc.ManagedChannel;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import io.netty.channel.socket.nio.NioSocketChannel;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnixDomainSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import javax.net.ssl.SSLException;

/** Several connections, all on one event loop: the driver leaves the other core to the server. */
public final class LoadConnections implements AutoCloseable {
    public static final Class<? extends SocketChannel> SOCKET =
            Epoll.isAvailable() ? EpollSocketChannel.class : NioSocketChannel.class;

    private final MultiThreadIoEventLoopGroup loops;
    private final List<ManagedChannel> channels = new ArrayList<>();

    /** Connections to one member. */
    public LoadConnections(ClientAddress address, int count) {
        this(List.of(address), count);
    }

    /**
     * @param addresses connections are spread over them evenly, beginning with the first
     * @param interceptors see every call
     */
    public LoadConnections(List<ClientAddress> addresses, int count, ClientInterceptor... interceptors) {
        this(count, i -> builder(addresses.get(i % addresses.size())).intercept(interceptors));
    }

    /** @param builders the address and the security settings of each connection, by its number */
    public LoadConnections(int count, IntFunction<NettyChannelBuilder> builders) {
        this(count, builders, i -> false);
    }

    /** @param unixSocket whether a connection's address is a {@link UnixDomainSocketAddress} */
    public LoadConnections(int count, IntFunction<NettyChannelBuilder> builders, IntPredicate unixSocket) {
        boolean epoll = Epoll.isAvailable() && IntStream.range(0, count).noneMatch(unixSocket);
        loops = new MultiThreadIoEventLoopGroup(1, epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
        for (int i = 0; i < count; i++) {
            NettyChannelBuilder builder = unixSocket.test(i)
                    ? builders.apply(i).channelType(NioDomainSocketChannel.class, UnixDomainSocketAddress.class)
                    : builders.apply(i).channelType(epoll ? EpollSocketChannel.class : NioSocketChannel.class);
            channels.add(builder.eventLoopGroup(loops)
                    .directExecutor()
                    .maxInboundMessageSize(Integer.MAX_VALUE)
                    .flowControlWindow(4 << 20)
                    .build());
        }
    }

    private static NettyChannelBuilder builder(ClientAddress address) {
        NettyChannelBuilder builder =
                NettyChannelBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), address.port()));
        if (!address.tls()) {
            return builder.usePlaintext();
        }
        try {
            SslContextBuilder tls = GrpcSslContexts.forClient().trustManager(InsecureTrustManagerFactory.INSTANCE);
            address.credentials()
                    .ifPresent(files -> tls.keyManager(
                            files.certificate().toFile(), files.key().toFile()));
            return builder.sslContext(tls.build());
        } catch (SSLException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Event loops for channels of the type {@link #SOCKET}. */
    public static MultiThreadIoEventLoopGroup eventLoops(int threads) {
        return new MultiThreadIoEventLoopGroup(
                threads, Epoll.isAvailable() ? EpollIoHandler.newFactory() : NioIoHandler.newFactory());
    }

    public int size() {
        return channels.size();
    }

    /** The connection of one client: clients are spread evenly. */
    public ManagedChannel of(int client) {
        return channels.get(client % channels.size());
    }

    @Override
    public void close() {
        channels.forEach(ManagedChannel::shutdownNow);
        loops.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(3, TimeUnit.SECONDS);
    }
}
