package io.kvorum.transport.netty;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

/**
 * Request bytes that arrived while their stream had no demand. They stay unparsed, which is their smallest form, and are copied into
 * chunks, so that a tiny frame does not pin a whole read buffer. The chunks are charged to the call. Event loop only.
 */
public final class UnreadBytes {
    private static final int CHUNK_BYTES = 4 * 1024;

    private final CallAccount account;
    private final int bytesMax;
    private final Deque<ByteBuf> chunks = new ArrayDeque<>(0);
    private long size;

    /** Creates an empty buffer that holds at most {@code bytesMax} bytes. */
    public UnreadBytes(CallAccount account, int bytesMax) {
        this.account = account;
        this.bytesMax = bytesMax;
    }

    public boolean isEmpty() {
        return size == 0;
    }

    /** Appends the readable bytes. Returns false if they exceed the limit or the call's memory: the stream must then end. */
    public boolean add(ByteBuf bytes) {
        if (size + bytes.readableBytes() > bytesMax) {
            return false;
        }
        while (bytes.isReadable()) {
            if (chunks.isEmpty() || !chunks.getLast().isWritable()) {
                if (!account.take(CHUNK_BYTES)) {
                    return false;
                }
                account.await(CHUNK_BYTES);
                chunks.add(Unpooled.wrappedBuffer(new byte[CHUNK_BYTES]).clear());
            }
            ByteBuf last = chunks.getLast();
            int count = Math.min(last.writableBytes(), bytes.readableBytes());
            last.writeBytes(bytes, count);
            size += count;
        }
        return true;
    }

    /**
     * Passes chunks to a reader, in order, until it leaves bytes unread.
     *
     * @param reader advances the reader index of a chunk, which is backed by an array; it must not call this object
     * @return the number of bytes read
     */
    public int drain(Consumer<ByteBuf> reader) {
        int read = 0;
        while (!chunks.isEmpty()) {
            ByteBuf first = chunks.getFirst();
            int before = first.readableBytes();
            reader.accept(first);
            read += before - first.readableBytes();
            if (first.isReadable()) {
                break;
            }
            removeFirst();
        }
        size -= read;
        return read;
    }

    /** Discards all bytes and releases their memory. */
    public void clear() {
        while (!chunks.isEmpty()) {
            removeFirst();
        }
        size = 0;
    }

    private void removeFirst() {
        chunks.removeFirst();
        account.await(-CHUNK_BYTES);
        account.give(CHUNK_BYTES);
    }
}
