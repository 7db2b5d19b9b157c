package io.kvorum.benchmarks.http;

import com.google.common.base.Preconditions;
import io.kvorum.benchmarks.load.ClientAddress;
import io.kvorum.benchmarks.load.LoadConnections;
import io.netty.bootstrap.Bootstrap;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpResponseDecoder;
import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** HTTP/1.1 connections to one member, all on one event loop, without TLS. */
final class HttpConnections implements AutoCloseable {
    private final ClientAddress address;
    private final MultiThreadIoEventLoopGroup loops;

    HttpConnections(ClientAddress address) {
        Preconditions.checkArgument(!address.tls(), "loads of HTTP/1.1 are for servers without TLS");
        this.address = address;
        this.loops = LoadConnections.eventLoops(1);
    }

    /** Begins to open a connection. The callbacks run on the event loop, and get the headers and each piece of the body of a response. */
    ChannelFuture connect(Consumer<HttpObject> onPart, Runnable onLoss) {
        ChannelHandler responses = new SimpleChannelInboundHandler<HttpObject>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, HttpObject part) {
                if (part.decoderResult().isSuccess()) {
                    onPart.accept(part);
                } else {
                    context.close();
                }
            }

            @Override
            public void channelInactive(ChannelHandlerContext context) {
                onLoss.run();
            }

            @Override
            public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
                context.close();
            }
        };
        return new Bootstrap()
                .group(loops)
                .channel(LoadConnections.SOCKET)
                .option(ChannelOption.TCP_NODELAY, true)
                .handler(new ChannelInitializer<>() {
                    @Override
                    protected void initChannel(Channel channel) {
                        channel.pipeline().addLast(new HttpResponseDecoder(), responses);
                    }
                })
                .connect(InetAddress.getLoopbackAddress(), address.port());
    }

    /** Sends a whole request. */
    static void send(Channel connection, byte[] request) {
        connection.writeAndFlush(Unpooled.wrappedBuffer(request), connection.voidPromise());
    }

    @Override
    public void close() {
        loops.shutdownGracefully(0, 2, TimeUnit.SECONDS).awaitUninterruptibly(10, TimeUnit.SECONDS);
    }
}
