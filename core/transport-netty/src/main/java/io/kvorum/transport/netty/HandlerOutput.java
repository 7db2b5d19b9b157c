package io.kvorum.transport.netty;

import io.kvorum.spi.runtime.MemoryBudget;
import io.kvorum.transport.netty.socket.LingeringClose;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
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
        if (closed) {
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
            if (!written.isSuccess()) {
                abort();
            }
        });
    }

    boolean isClosed() {
        return closed || !channel.isActive();
    }

    /** Closes the connection once the client has read the output, or after a timeout. */
    void close() {
        if (isClosed()) {
            return;
        }
        closed = true;
        channel.pipeline().addAfter(channel.pipeline().context(memory).name(), null, new LingeringClose(LINGER));
        channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        Future<?> timeout = channel.eventLoop().schedule(this::abort, CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        channel.closeFuture().addListener(done -> timeout.cancel(false));
    }

    void abort() {
        closed = true;
        memory.hangUp();
    }
}
