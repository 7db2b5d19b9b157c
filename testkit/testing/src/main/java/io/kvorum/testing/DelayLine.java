package io.kvorum.testing;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * One direction of a connection with simulated latency: chunks arrive in order, each after its own delay. A single
 * thread sends, and blocks if too many chunks are in flight.
 */
final class DelayLine implements AutoCloseable {
    private static final int PIECES_MAX = 1_000;

    private final OutputStream out;
    private final BlockingQueue<Piece> waiting = new ArrayBlockingQueue<>(PIECES_MAX);
    private final AtomicInteger underWay = new AtomicInteger();
    private volatile @Nullable IOException failure;
    private @Nullable Thread carrier; // started by the first delayed chunk

    private record Piece(ByteString bytes, long due) {}

    DelayLine(OutputStream out) {
        this.out = out;
    }

    void send(byte[] buffer, int count, Duration delay) throws IOException {
        IOException failed = failure;
        if (failed != null) {
            throw failed;
        }
        if (delay.isZero() && underWay.get() == 0) {
            out.write(buffer, 0, count);
            return;
        }
        if (carrier == null) {
            carrier = new Thread(this::carry, "peer-proxy-delay");
            carrier.setDaemon(true);
            carrier.start();
        }
        underWay.incrementAndGet();
        try {
            waiting.put(new Piece(ByteString.copyFrom(buffer, 0, count), System.nanoTime() + delay.toNanos()));
        } catch (InterruptedException interrupted) {
            throw new IOException("interrupted", interrupted);
        }
    }

    private void carry() {
        try {
            while (true) {
                Piece piece = waiting.take();
                TimeUnit.NANOSECONDS.sleep(piece.due() - System.nanoTime());
                if (failure == null) {
                    write(piece.bytes());
                }
                underWay.decrementAndGet();
            }
        } catch (InterruptedException closed) {
            // close() stops this thread.
        }
    }

    private void write(ByteString bytes) {
        try {
            bytes.writeTo(out);
        } catch (IOException broken) {
            failure = broken; // the next send throws it; chunks still in flight are dropped
        }
    }

    /** Waits until everything has arrived. */
    @Override
    public void close() {
        if (carrier != null) {
            Await.holdsWithin(Duration.ofSeconds(60), () -> underWay.get() == 0);
            carrier.interrupt();
        }
    }
}
