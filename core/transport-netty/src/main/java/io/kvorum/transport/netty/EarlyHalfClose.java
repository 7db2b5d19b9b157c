package io.kvorum.transport.netty;

import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOption;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Holds back the end of a client's input until the connection has its handler. A client can send its requests and close while the server still
 * verifies the TLS handshake, and the requests would be discarded.
 */
final class EarlyHalfClose extends ChannelInboundHandlerAdapter {
    /** No handler comes after an aborted handshake, or while the member waits for its cluster. */
    private static final long HOLD_SECONDS = 5;

    private boolean hasRead;

    /** Set once the input has ended. */
    private @Nullable Future<?> timeout;

    /** On the event loop, once the handler has been given the bytes that were kept. */
    static void release(Channel channel) {
        channel.eventLoop().execute(() -> {
            if (channel.pipeline().get(EarlyHalfClose.class) != null) {
                channel.pipeline().remove(EarlyHalfClose.class);
            }
        });
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        ctx.channel().config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, true);
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        hasRead = true;
        ctx.fireChannelRead(message);
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (!(event instanceof ChannelInputShutdownEvent)) {
            ctx.fireUserEventTriggered(event);
        } else if (hasRead) {
            timeout = ctx.executor().schedule(() -> ctx.close(), HOLD_SECONDS, TimeUnit.SECONDS);
        } else {
            ctx.close();
        }
    }

    @Override
    public void handlerRemoved(ChannelHandlerContext ctx) {
        if (timeout == null) {
            return;
        }
        timeout.cancel(false);
        if (ctx.channel().isActive()) {
            ctx.fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
        }
    }
}
