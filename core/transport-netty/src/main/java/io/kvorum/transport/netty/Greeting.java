package io.kvorum.transport.netty;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;

/** For a protocol in which the server speaks first: ends the wait of {@link FirstBytes} with an empty read. */
final class Greeting extends ChannelInboundHandlerAdapter {
    private final boolean tls;

    Greeting(boolean tls) {
        this.tls = tls;
    }

    @Override
    public void channelActive(ChannelHandlerContext ctx) {
        ctx.fireChannelActive();
        if (!tls) {
            begin(ctx);
        }
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        ctx.fireUserEventTriggered(event);
        if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
            begin(ctx);
        }
    }

    private void begin(ChannelHandlerContext ctx) {
        ctx.fireChannelRead(Unpooled.EMPTY_BUFFER);
        ctx.pipeline().remove(this);
    }
}
