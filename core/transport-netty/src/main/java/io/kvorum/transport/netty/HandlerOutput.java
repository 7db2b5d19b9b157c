package io.kvorum.transport.netty;

import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.transport.netty.socket.LingeringClose;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelOption;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Sends what a handler writes, and charges it to the client memory budget until the socket has taken it. Event loop only. */
final class HandlerOutput {
    /** Errors and acknowledgements are sent even if the budget is exhausted. Backpressure bounds their number. */
    private static final int SMALL_BYTES = 1024;

    private static final Duration LINGER = Duration.ofSeconds(1);
    private static final long CLOSE_TIMEOUT_SECONDS = 10;

    private final Channel channel;
    private final ConnectionMemory memory;
    private final MemoryBudget budget;
    private boolean closed;

    /** The client has gone. Its remaining requests are handled, and the output is discarded. */
    private boolean broken;

    HandlerOutput(Channel channel, MemoryBudget budget) {
        this.channel = channel;
        this.memory = ConnectionMemory.of(channel);
        this.budget = budget;
    }

    /**
     * Queues the bytes, or aborts the connection if the budget has no room for them.
     *
     * @param reserved whether they replace a response for which a service has reserved memory
     */
    void write(byte[] bytes, boolean reserved) {
        if (isClosed() || broken) {
            return;
        }
        int size = bytes.length;
        if (reserved || size <= SMALL_BYTES) {
            budget.takeAnyway(size);
        } else if (!budget.tryTake(size, memory.awaited())) {
            abort();
            return;
        }
        memory.await(size);
        channel.write(Unpooled.wrappedBuffer(bytes)).addListener(written -> {
            memory.await(-size);
            budget.give(size);
            if (!written.isSuccess() && !broken) {
                broken = true;
                channel.pipeline().fireChannelWritabilityChanged();
            }
        });
    }

    boolean hasRoom() {
        return broken || channel.isWritable();
    }

    /** Discards all further output. */
    void discard() {
        broken = true;
    }

    /** Whether the server has closed the connection. A reset by the client does not count. */
    boolean isClosed() {
        return closed || memory.isHungUp();
    }

    /** Closes the connection once the client has read the output, or after a timeout. */
    void close(boolean inputEnded) {
        if (isClosed()) {
            return;
        }
        if (broken || !channel.isActive()) {
            abort();
            return;
        }
        closed = true;
        if (!inputEnded) {
            channel.config().setOption(ChannelOption.ALLOW_HALF_CLOSURE, false);
            channel.pipeline().addAfter(channel.pipeline().context(memory).name(), null, new LingeringClose(LINGER));
        }
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        Future<?> timeout = channel.eventLoop().schedule(this::abort, CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        channel.closeFuture().addListener(done -> timeout.cancel(false));
    }

    /** Any thread. */
    void abort() {
        memory.hangUp();
    }
}
