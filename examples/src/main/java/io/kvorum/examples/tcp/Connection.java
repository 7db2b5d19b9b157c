package io.kvorum.examples.tcp;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.runtime.Cancellable;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A connection that carries frames: a length, and so many bytes. One thread uses it, and any thread may close it. */
final class Connection implements Closeable {
    static final int FRAME_BYTES_MAX = 64 << 20;

    DataInputStream in = new DataInputStream(InputStream.nullInputStream());
    DataOutputStream out = new DataOutputStream(OutputStream.nullOutputStream());
    private final Sockets sockets;
    private final Socket socket;
    private final CompletableFuture<Void> closed = new CompletableFuture<>();
    private volatile Cancellable deadline = () -> {};

    Connection(Sockets sockets, Socket socket) {
        this.sockets = sockets;
        this.socket = socket;
        closeAfter(sockets.timeout());
    }

    /** Takes the streams of the socket, or of the TLS layer on it. */
    void use(Socket layer) throws IOException {
        in = new DataInputStream(new BufferedInputStream(layer.getInputStream()));
        out = new DataOutputStream(new BufferedOutputStream(layer.getOutputStream()));
    }

    /** Replaces the deadline. Unlike a read timeout, it also ends a blocked write. */
    void closeAfter(Duration timeout) {
        deadline.cancel();
        deadline = sockets.schedule(timeout, this::close);
    }

    void write(List<Bytes> parts) throws IOException {
        out.writeInt(parts.stream().mapToInt(Bytes::length).sum());
        for (Bytes part : parts) {
            out.write(part.array(), part.offset(), part.length());
        }
    }

    /** Allocates memory only as the bytes arrive. */
    Bytes read() throws IOException {
        int length = in.readInt();
        if (length < 0 || length > FRAME_BYTES_MAX) {
            throw new IOException("invalid frame length " + length);
        }
        byte[] frame = in.readNBytes(length);
        if (frame.length < length) {
            throw new EOFException("the connection ended inside a frame");
        }
        return Bytes.wrap(frame);
    }

    /** Waits for a receiver's stage, tells the other side whether it has succeeded, and returns that. */
    boolean confirm(CompletionStage<?> stage) throws IOException {
        CompletableFuture<Boolean> succeeded =
                stage.handle((result, failure) -> failure == null).toCompletableFuture();
        CompletableFuture.anyOf(succeeded, closed).join();
        if (closed.isDone()) {
            throw new IOException("the connection is closed");
        }
        out.writeBoolean(succeeded.join());
        out.flush();
        return succeeded.join();
    }

    /** Closes the TCP socket, because closing the TLS layer would wait for a blocked write. */
    @Override
    public void close() {
        deadline.cancel();
        closed.complete(null);
        sockets.forget(this);
        Sockets.release(socket);
    }
}
