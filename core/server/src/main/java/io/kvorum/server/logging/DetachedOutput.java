package io.kvorum.server.logging;

import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Writes log lines on a thread of its own, so that a pipe that is not read, or a hanging disk, cannot block the member.
 * A caller waits briefly for its line, which keeps the log complete at a crash. After one such wait has timed out,
 * waiting is suspended for a while. Lines are dropped while the queue holds {@value #BYTES_MAX} bytes or more. Each
 * {@code write} is one line.
 */
final class DetachedOutput extends OutputStream {
    static final int BYTES_MAX = 1 << 20;
    private static final Duration LINE_TIMEOUT = Duration.ofMillis(100);
    private static final Duration NO_WAITING_PERIOD = Duration.ofSeconds(10);
    private static final Duration DRAIN_TIMEOUT = Duration.ofSeconds(2);

    private final OutputStream target;
    private final Runnable onDrop;
    private final LongConsumer onRecovery;

    // Guarded by this. The line that is being written stays in the queue.
    private final ArrayDeque<byte[]> lines = new ArrayDeque<>();
    private long bytes;
    private long dropped;
    private long waitsAgainAt = System.nanoTime();
    private boolean closed;

    private final Thread writer = new Thread(this::writeLines, "kvorum-log");

    /** @param onRecovery gets the number of dropped lines when the queue is empty again */
    DetachedOutput(OutputStream target, Runnable onDrop, LongConsumer onRecovery) {
        this.target = target;
        this.onDrop = onDrop;
        this.onRecovery = onRecovery;
        writer.setDaemon(true);
        writer.start();
    }

    @Override
    public void write(int single) {
        write(new byte[] {(byte) single}, 0, 1);
    }

    @Override
    public synchronized void write(byte[] line, int offset, int length) {
        if (bytes >= BYTES_MAX) {
            dropped++;
            onDrop.run();
            return;
        }
        lines.add(Arrays.copyOfRange(line, offset, offset + length));
        bytes += length;
        notifyAll();
        if (System.nanoTime() - waitsAgainAt >= 0
                && !Thread.currentThread().equals(writer)
                && !awaitEmpty(LINE_TIMEOUT)) {
            // The period without waiting starts only when the writer has emptied the queue.
            waitsAgainAt = System.nanoTime() + Long.MAX_VALUE / 2;
        }
    }

    /** Waits a little for the queued lines, before the process exits. */
    void drain() {
        awaitEmpty(DRAIN_TIMEOUT);
    }

    private synchronized boolean awaitEmpty(Duration timeout) {
        long end = System.nanoTime() + timeout.toNanos();
        try {
            while (!lines.isEmpty() && end - System.nanoTime() > 0) {
                TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
            }
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
        return lines.isEmpty();
    }

    private void writeLines() {
        try (target) {
            for (byte[] line = next(); line != null; line = next()) {
                writeOrDrop(line);
                long lost = finish(line);
                if (lost > 0) {
                    onRecovery.accept(lost);
                }
            }
        } catch (IOException | InterruptedException ignored) {
            // The output is closed, so there is nowhere to report it.
        }
    }

    private void writeOrDrop(byte[] line) {
        try {
            target.write(line, 0, line.length);
        } catch (IOException diskFull) {
            onDrop.run();
        }
    }

    private synchronized byte @Nullable [] next() throws InterruptedException {
        while (lines.isEmpty() && !closed) {
            wait();
        }
        return lines.peek();
    }

    /** Returns the number of dropped lines that are to be reported now. */
    private synchronized long finish(byte[] line) {
        lines.remove();
        bytes -= line.length;
        notifyAll();
        if (!lines.isEmpty()) {
            return 0;
        }
        long latest = System.nanoTime() + NO_WAITING_PERIOD.toNanos();
        if (waitsAgainAt - latest > 0) {
            waitsAgainAt = latest;
        }
        long lost = dropped;
        dropped = 0;
        return lost;
    }

    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
        drain();
    }
}
