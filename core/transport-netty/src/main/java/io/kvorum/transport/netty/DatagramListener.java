package io.kvorum.transport.netty;

import io.kvorum.api.rpc.Services;
import io.kvorum.spi.client.ClientTransportContext;
import io.kvorum.spi.client.Connection;
import io.kvorum.spi.client.ConnectionHandler;
import io.kvorum.spi.runtime.MemoryBudget;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoop;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.DatagramPacket;
import io.netty.util.concurrent.Future;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Admits the datagrams of one UDP socket, and owns their memory and deadlines. Event loop only. */
final class DatagramListener extends SimpleChannelInboundHandler<DatagramPacket> {
    /** UDP has no backpressure, so without this limit a flood would take the whole client memory budget. */
    static final int IN_PROGRESS_MAX = 1024;

    /** A sender cannot disconnect, so only this timeout ends a call that it no longer waits for. */
    static final Duration TIMEOUT = Duration.ofSeconds(5);

    private static final long SWEEP_MILLISECONDS = 100;

    /** Estimated heap of a connection, its handler and its call. */
    private static final int OVERHEAD_BYTES = 2048;

    /** The event that starts reading. */
    record Serve(Services services) {}

    /** The event after which no datagram is admitted, and the socket closes with its last connection. */
    record Drain() {}

    private final ClientTransportContext context;
    private final MemoryBudget budget;
    private final Function<Connection, ConnectionHandler> handlers;
    private final HandlerCode code;
    private final DatagramMetrics metrics;

    /** The bytes reserved for each connection, in the order of their deadlines. */
    private final Map<DatagramConnection, Integer> open = new LinkedHashMap<>();

    private long reservedBytes;
    private Channel channel;
    private Services services;
    private boolean draining;

    DatagramListener(
            ClientTransportContext context,
            Function<Connection, ConnectionHandler> handlers,
            HandlerCode code,
            DatagramMetrics metrics) {
        this.context = context;
        this.budget = context.runtime().clientMemory();
        this.handlers = handlers;
        this.code = code;
        this.metrics = metrics;
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        channel = ctx.channel();
        Future<?> sweeps = eventLoop()
                .scheduleWithFixedDelay(this::expire, SWEEP_MILLISECONDS, SWEEP_MILLISECONDS, TimeUnit.MILLISECONDS);
        channel.closeFuture().addListener(closed -> {
            sweeps.cancel(false);
            List.copyOf(open.keySet()).forEach(DatagramConnection::end);
        });
    }

    @Override
    public void userEventTriggered(ChannelHandlerContext ctx, Object event) {
        if (event instanceof Serve serve) {
            services = serve.services();
            channel.config().setAutoRead(true);
        } else if (event instanceof Drain) {
            draining = true;
            closeIfDrained();
        }
    }

    @Override
    protected void channelRead0(ChannelHandlerContext ctx, DatagramPacket packet) {
        if (draining) {
            return;
        }
        metrics.received.increment();
        int bytes = packet.content().readableBytes() + OVERHEAD_BYTES;
        if (open.size() >= IN_PROGRESS_MAX) {
            metrics.busy.increment();
        } else if (!budget.tryTakeSmall(bytes, reservedBytes)) {
            metrics.noMemory.increment();
        } else {
            HandlerCalls caller = new HandlerCalls(context, services, packet.sender(), List.of(), eventLoop());
            DatagramConnection connection =
                    new DatagramConnection(this, packet.sender(), caller, now() + TIMEOUT.toNanos());
            open.put(connection, bytes);
            reservedBytes += bytes;
            metrics.inProgress.incrementAndGet();
            // A copy, because a handler that wrongly kept a pooled buffer would read the bytes of other clients.
            connection.start(
                    handlers,
                    ByteBuffer.wrap(ByteBufUtil.getBytes(packet.content())).asReadOnlyBuffer());
        }
    }

    /** An error in receiving one datagram leaves the socket usable. */
    @Override
    public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
        metrics.logFailure(cause);
    }

    private void expire() {
        long now = now();
        open.keySet().stream()
                .takeWhile(connection -> now - connection.deadlineNanos() >= 0)
                .toList()
                .forEach(DatagramConnection::expire);
    }

    private long now() {
        return context.runtime().clock().nanoseconds();
    }

    EventLoop eventLoop() {
        return channel.eventLoop();
    }

    /** Runs a handler's code, and ends its connection if that throws. */
    void guard(DatagramConnection connection, Runnable pluginCode) {
        code.guard(pluginCode, failure -> {
            metrics.logFailure(failure);
            connection.end();
        });
    }

    /** The channel's write buffer limit bounds the memory of the responses that wait for the kernel. */
    void send(byte[] bytes, InetSocketAddress recipient) {
        if (!channel.isWritable()) {
            metrics.unsent.increment();
            return;
        }
        budget.takeAnyway(bytes.length);
        channel.writeAndFlush(new DatagramPacket(Unpooled.wrappedBuffer(bytes), recipient))
                .addListener(written -> {
                    budget.give(bytes.length);
                    if (!written.isSuccess()) {
                        metrics.unsent.increment();
                    }
                });
    }

    void release(DatagramConnection connection) {
        int bytes = open.remove(connection);
        reservedBytes -= bytes;
        metrics.inProgress.decrementAndGet();
        budget.give(bytes);
        closeIfDrained();
    }

    private void closeIfDrained() {
        if (draining && open.isEmpty()) {
            channel.close();
        }
    }
}
