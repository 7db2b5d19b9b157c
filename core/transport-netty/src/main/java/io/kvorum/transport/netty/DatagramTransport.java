package io.kvorum.transport.netty;

import io.kvorum.api.rpc.Services;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.client.ClientTransport;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.Connection;
import io.kvorum.spi.client.ConnectionHandler;
import io.kvorum.spi.client.ListenUrls;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelOption;
import io.netty.channel.FixedRecvByteBufAllocator;
import io.netty.channel.epoll.EpollDatagramChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.group.DefaultChannelGroup;
import io.netty.channel.socket.nio.NioDatagramChannel;
import io.netty.util.concurrent.GlobalEventExecutor;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** The UDP sockets of a plug-in's protocol, on the event loops of the client port. */
final class DatagramTransport implements ClientTransport {
    /** Holds any datagram. Netty's default would silently truncate those above 2 KiB. */
    private static final int RECEIVE_BYTES = 64 * 1024;

    /** After so many, the other sockets of the event loop have their turn. */
    private static final int DATAGRAMS_PER_TURN = 16;

    private final ClientTransportContext context;
    private final ListenUrls urls;
    private final Function<Connection, ConnectionHandler> handlers;
    private final HandlerCode code;
    private final DatagramMetrics metrics;
    private final ChannelGroup sockets = new DefaultChannelGroup(GlobalEventExecutor.INSTANCE);
    private final List<String> boundUrls = new ArrayList<>();

    DatagramTransport(
            ClientTransportContext context, ListenUrls urls, Function<Connection, ConnectionHandler> handlers) {
        this.context = context;
        this.urls = urls;
        this.handlers = handlers;
        this.code = new HandlerCode(context.runtime().metrics(), urls.scheme());
        this.metrics = new DatagramMetrics(context.runtime(), urls.scheme());
    }

    @Override
    public void bind() {
        HandlerCode.runAsServer(() -> urls.urls().forEach(this::openSocket));
    }

    private void openSocket(URI url) {
        if (urls.usesTls(url)) {
            throw new ComponentException(
                    "cannot listen on " + url + ": UDP does not support TLS; use " + urls.scheme() + "://");
        }
        ListenAddress address = ListenAddress.tcp(URI.create(url.toString().replaceFirst("://", "+udp://")));
        EventLoops loops = ClientListener.of(context).eventLoops();
        ChannelFuture binding = new Bootstrap()
                .group(loops.group())
                .channel(loops.usesEpoll() ? EpollDatagramChannel.class : NioDatagramChannel.class)
                .option(
                        ChannelOption.RECVBUF_ALLOCATOR,
                        new FixedRecvByteBufAllocator(RECEIVE_BYTES).maxMessagesPerRead(DATAGRAMS_PER_TURN))
                // Until serve(), datagrams wait in the kernel's buffer.
                .option(ChannelOption.AUTO_READ, false)
                .handler(new DatagramListener(context, handlers, code, metrics))
                .bind(address.address())
                .awaitUninterruptibly();
        if (!binding.isSuccess()) {
            throw ClientListener.bindFailure(address, binding.cause());
        }
        sockets.add(binding.channel());
        boundUrls.add(address.boundAs(binding.channel().localAddress()));
    }

    @Override
    public List<String> boundUrls() {
        return List.copyOf(boundUrls);
    }

    @Override
    public Encryption encryption(String url) {
        return Encryption.NONE;
    }

    @Override
    public void serve(Services services) {
        signal(new DatagramListener.Serve(services));
    }

    @Override
    public void drain(Duration limit) {
        signal(new DatagramListener.Drain());
        sockets.newCloseFuture().awaitUninterruptibly(TimeUnit.NANOSECONDS.convert(limit), TimeUnit.NANOSECONDS);
        close();
    }

    private void signal(Object event) {
        sockets.forEach(socket -> socket.pipeline().fireUserEventTriggered(event));
    }

    @Override
    public void close() {
        sockets.close().awaitUninterruptibly(1, TimeUnit.SECONDS);
    }
}
