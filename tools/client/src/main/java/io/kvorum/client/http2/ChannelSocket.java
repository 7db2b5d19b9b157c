package io.kvorum.client.http2;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.CancelledKeyException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import org.jspecify.annotations.Nullable;

/**
 * A TCP or Unix domain socket as the {@link Socket} that Java's TLS requires. It has no timeouts; closing it ends any wait.
 *
 * <p>Callers write on their own threads, so an interrupt must not close it. The JDK closes a blocking channel if any thread that uses it is
 * interrupted, and a plain socket if a virtual thread is. This one therefore uses a non-blocking channel.
 */
public final class ChannelSocket extends Socket {
    private final SocketAddress remote;
    private final SocketChannel channel;

    // Guarded by this. Each is opened when it is first needed, which is rare for writes.
    private @Nullable Selector readable;
    private @Nullable Selector writable;

    /** Does not {@linkplain #connect() connect} yet. */
    public ChannelSocket(SocketAddress remote) throws IOException {
        super(Proxy.NO_PROXY);
        this.remote = remote;
        channel = remote instanceof InetSocketAddress
                ? SocketChannel.open()
                : SocketChannel.open(StandardProtocolFamily.UNIX);
    }

    /** Blocks until it is connected or closed. */
    public void connect() throws IOException {
        if (remote instanceof InetSocketAddress) {
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
        }
        channel.connect(remote);
        channel.configureBlocking(false);
    }

    @Override
    public InputStream getInputStream() {
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
            }

            @Override
            public int read(byte[] target, int from, int length) throws IOException {
                ByteBuffer buffer = ByteBuffer.wrap(target, from, length);
                int count = channel.read(buffer);
                while (count == 0 && length > 0) {
                    await(SelectionKey.OP_READ);
                    count = channel.read(buffer);
                }
                return count;
            }
        };
    }

    @Override
    public OutputStream getOutputStream() {
        return new OutputStream() {
            @Override
            public void write(int one) throws IOException {
                write(new byte[] {(byte) one}, 0, 1);
            }

            @Override
            public void write(byte[] source, int from, int length) throws IOException {
                ByteBuffer rest = ByteBuffer.wrap(source, from, length);
                while (rest.hasRemaining()) {
                    if (channel.write(rest) == 0) {
                        await(SelectionKey.OP_WRITE);
                    }
                }
            }
        };
    }

    private void await(int operation) throws IOException {
        boolean interrupted = Thread.interrupted(); // select would return at once
        try {
            Selector selector = selector(operation);
            selector.select();
            selector.selectedKeys().clear();
        } catch (ClosedSelectorException | CancelledKeyException closed) {
            throw new SocketException("Socket closed");
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private synchronized Selector selector(int operation) throws IOException {
        if (isClosed()) {
            throw new ClosedSelectorException();
        }
        Selector selector = operation == SelectionKey.OP_READ ? readable : writable;
        if (selector == null) {
            selector = Selector.open();
            if (operation == SelectionKey.OP_READ) {
                readable = selector;
            } else {
                writable = selector;
            }
            channel.register(selector, operation);
        }
        return selector;
    }

    @Override
    public @Nullable InetAddress getInetAddress() {
        return remote instanceof InetSocketAddress tcp ? tcp.getAddress() : null;
    }

    @Override
    public int getPort() {
        return remote instanceof InetSocketAddress tcp ? tcp.getPort() : 0;
    }

    @Override
    public boolean isConnected() {
        return true;
    }

    @Override
    public boolean isClosed() {
        return !channel.isOpen();
    }

    @Override
    public void setSoTimeout(int millis) {}

    @Override
    public int getSoTimeout() {
        return 0;
    }

    @Override
    public int getSoLinger() {
        return -1;
    }

    /** TLS calls this and {@link #shutdownInput} just before {@link #close}. The inherited methods would create a second socket. */
    @Override
    public void shutdownOutput() {}

    @Override
    public void shutdownInput() {}

    @Override
    public synchronized void close() throws IOException {
        try (Selector reads = readable;
                Selector writes = writable) {
            channel.close();
        }
    }
}
