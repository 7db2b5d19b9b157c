package io.kvorum.engine.snapshot;

import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.concurrent.CancellationException;

/** Passes the bytes of an arriving snapshot to the lane that loads it. The reader waits for bytes, and the writer for room. */
final class SnapshotPipe extends InputStream {
    private final long capacity;
    private final ArrayDeque<ByteBuffer> queue = new ArrayDeque<>();
    private long queuedBytes;
    private boolean finished;
    private boolean closed;

    /** @param capacity the writer waits while this many bytes are queued */
    SnapshotPipe(long capacity) {
        this.capacity = capacity;
    }

    /** Copies and consumes the bytes; drops them if the pipe is closed. */
    void write(ByteBuffer bytes) {
        ByteBuffer copy = ByteBuffer.allocate(bytes.remaining()).put(bytes).flip();
        synchronized (this) {
            while (queuedBytes >= capacity && !closed) {
                await();
            }
            if (!closed && copy.hasRemaining()) {
                queue.addLast(copy);
                queuedBytes += copy.remaining();
                notifyAll();
            }
        }
    }

    /** Marks the end of the stream. */
    synchronized void finish() {
        finished = true;
        notifyAll();
    }

    /** @throws CancellationException if the pipe is closed */
    @Override
    public synchronized int read(byte[] target, int offset, int length) {
        while (queue.isEmpty() && !finished && !closed) {
            await();
        }
        if (closed) {
            throw new CancellationException("loading the snapshot was canceled");
        }
        ByteBuffer first = queue.peekFirst();
        if (first == null) {
            return -1;
        }
        int count = Math.min(length, first.remaining());
        first.get(target, offset, count);
        queuedBytes -= count;
        if (!first.hasRemaining()) {
            queue.removeFirst();
            notifyAll();
        }
        return count;
    }

    @Override
    public int read() {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    /** Releases both sides. Any thread. */
    @Override
    public synchronized void close() {
        closed = true;
        queue.clear();
        notifyAll();
    }

    @SuppressWarnings("WaitNotInLoop") // the callers loop
    private void await() {
        try {
            wait();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            close();
        }
    }
}
