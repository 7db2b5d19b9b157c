package io.kvorum.transport.netty.socket;

import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.socket.DuplexChannel;
import io.netty.util.ReferenceCountUtil;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Lets the other side read everything that was written before the connection closes. If data arrives at a closed socket, the kernel
 * resets the connection and drops what has not been delivered. So a close only shuts down the output, and input is discarded until the
 * other side closes too. Belongs below TLS in the pipeline.
 */
public final class LingeringClose extends ChannelDuplexHandler {
    private final Duration timeout;
    private boolean closing;

    /** @param timeout how long to wait for the other side to close */
    public LingeringClose(Duration timeout) {
        this.timeout = timeout;
    }

    @Override
    public void close(ChannelHandlerContext ctx, ChannelPromise promise) {
        if (!ctx.channel().isActive() || !(ctx.channel() instanceof DuplexChannel connection)) {
            ctx.close(promise);
            return;
        }
        connection.closeFuture().addListener(closed -> promise.trySuccess());
        if (closing) {
            return;
        }
        closing = true;
        connection.shutdownOutput();
        connection.config().setAutoRead(true);
        Future<?> timer = ctx.executor().schedule(() -> ctx.close(), timeout.toNanos(), TimeUnit.NANOSECONDS);
        connection.closeFuture().addListener(closed -> timer.cancel(false));
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        if (closing) {
            ReferenceCountUtil.release(message);
        } else {
            ctx.fireChannelRead(message);
        }
    }
}
