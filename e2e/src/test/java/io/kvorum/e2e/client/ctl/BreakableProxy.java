package io.kvorum.e2e.client.ctl;

import io.kvorum.testing.TcpProxy;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards HTTP/2 connections to a server on this machine, and simulates outages of that server. */
final class BreakableProxy implements AutoCloseable {
    private static final int FRAME_HEADER = 9;
    private static final int DATA = 0;

    private final int target;
    private final TcpProxy proxy;
    private final List<TcpProxy.Connection> clients = new ArrayList<>();
    private final AtomicInteger rejected = new AtomicInteger();
    private boolean down;
    private long dataBytes;
    private long dataLimit = Long.MAX_VALUE;

    BreakableProxy(String server) {
        target = URI.create(server).getPort();
        proxy = new TcpProxy(0, this::serve);
    }

    String endpoint() {
        return "http://127.0.0.1:" + proxy.port();
    }

    /** Ends all connections, after the frames already forwarded, and rejects new ones. */
    synchronized void goDown() {
        down = true;
        rejected.set(0);
        dataLimit = Long.MAX_VALUE;
        clients.forEach(TcpProxy.Connection::endResponses);
        clients.clear();
    }

    /** Goes down when the responses have reached this total size. */
    synchronized void goDownAfter(long bytes) {
        dataLimit = bytes;
    }

    synchronized void comeBack() {
        down = false;
    }

    /** Connection attempts during the current outage. */
    int rejected() {
        return rejected.get();
    }

    /** Bytes of response messages forwarded so far. */
    synchronized long dataBytes() {
        return dataBytes;
    }

    private void serve(TcpProxy.Connection connection) throws IOException {
        if (admit(connection)) {
            connection.relay(target, InputStream::transferTo, this::forwardResponses);
        }
    }

    private synchronized boolean admit(TcpProxy.Connection connection) {
        if (down) {
            connection.close();
            rejected.incrementAndGet();
        } else {
            clients.add(connection);
        }
        return !down;
    }

    private void forwardResponses(InputStream from, OutputStream to) throws IOException {
        DataInputStream in = new DataInputStream(from);
        byte[] header = new byte[FRAME_HEADER];
        while (true) {
            in.readFully(header);
            byte[] payload = in.readNBytes((header[0] & 0xff) << 16 | (header[1] & 0xff) << 8 | header[2] & 0xff);
            to.write(header);
            to.write(payload);
            count(header[3] == DATA ? payload.length : 0);
        }
    }

    private synchronized void count(int bytes) {
        dataBytes += bytes;
        if (dataBytes >= dataLimit) {
            goDown();
        }
    }

    @Override
    public void close() {
        proxy.close();
    }
}
