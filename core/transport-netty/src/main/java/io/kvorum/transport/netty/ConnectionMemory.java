package io.kvorum.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import java.util.concurrent.atomic.AtomicLong;

/**
 * What one connection makes the server keep, and how much goes over it: enough to tell a client that is slow from one that
 * holds memory and does nothing. First in the pipeline, so that it sees what the socket sees.
 */
public final class ConnectionMemory extends ChannelDuplexHandler {
    /** Bytes that only the client can free: requests that have not come whole, answers that it has not taken. */
    private final AtomicLong awaited = new AtomicLong();

    /** Bytes in both directions; written by the event loop alone. */
    private volatile long moved;

    private volatile ChannelHandlerContext context;

    private volatile boolean hungUp;

    /** How often the socket was read; the event loop's. */
    private int reads;

    /** The first two as they were at the last look of {@link StalledClients}, whose these are. */
    long awaitedBefore;

    long movedBefore;

    ConnectionMemory() {}

    /** That of a connection of the listener; null for any other channel. */
    public static ConnectionMemory of(Channel connection) {
        return connection.pipeline().get(ConnectionMemory.class);
    }

    /** How often the socket was read, to tell what came at once. Event loop. */
    public int reads() {
        return reads;
    }

    /** Any thread: the client has to free more, or less if negative. */
    public void await(long bytes) {
        awaited.addAndGet(bytes);
    }

    /** Any thread: closes the socket without a word, for clients that would not listen. */
    public void hangUp() {
        hungUp = true;
        // From here the request does not meet the protocol's handlers, which would first wait for calls under way.
        context.close();
    }

    @Override
    public void handlerAdded(ChannelHandlerContext ctx) {
        context = ctx;
    }

    /** Whether the server has called {@link #hangUp}. */
    boolean isHungUp() {
        return hungUp;
    }

    long awaited() {
        return awaited.get();
    }

    long moved() {
        return moved;
    }

    @Override
    public void channelRead(ChannelHandlerContext ctx, Object message) {
        reads++;
        count(message);
        ctx.fireChannelRead(message);
    }

    @Override
    public void write(ChannelHandlerContext ctx, Object message, ChannelPromise promise) {
        count(message);
        ctx.write(message, promise);
    }

    @SuppressWarnings("NonAtomicOperationOnVolatileField") // one writer
    private void count(Object message) {
        if (message instanceof ByteBuf bytes) {
            moved += bytes.readableBytes();
        }
    }
}
