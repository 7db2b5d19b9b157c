package io.kvorum.e2e.ctl;

import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Forwards HTTP/2 connections to a server on this machine, and simulates outages of that server. */
final class BreakableProxy implements AutoCloseable {
    private static final int FRAME_HEADER = 9;
    private static final int DATA = 0;

    private final ServerSocket listener = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    private final int target;
    private final List<Socket> clients = new ArrayList<>();
    private final AtomicInteger rejected = new AtomicInteger();
    private boolean down;
    private long dataBytes;
    private long dataLimit = Long.MAX_VALUE;

    BreakableProxy(String server) throws IOException {
        target = URI.create(server).getPort();
        start(this::accept);
    }

    private static void start(Runnable task) {
        Thread thread = new Thread(task, "breakable proxy");
        thread.setDaemon(true);
        thread.start();
    }

    String endpoint() {
        return "http://127.0.0.1:" + listener.getLocalPort();
    }

    /** Ends all connections, after the frames already forwarded, and rejects new ones. */
    synchronized void goDown() {
        down = true;
        rejected.set(0);
        dataLimit = Long.MAX_VALUE;
        for (Socket client : clients) {
            try {
                client.shutdownOutput();
            } catch (IOException alreadyClosed) {
                // The client has disconnected.
            }
        }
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

    private void accept() {
        try {
            while (true) {
                admit(listener.accept());
            }
        } catch (IOException closed) {
            // The test has finished.
        }
    }

    private synchronized void admit(Socket client) throws IOException {
        if (down) {
            client.close();
            rejected.incrementAndGet();
            return;
        }
        Socket server = new Socket(InetAddress.getLoopbackAddress(), target);
        client.setTcpNoDelay(true);
        server.setTcpNoDelay(true);
        clients.add(client);
        start(() -> forwardRequests(client, server));
        start(() -> forwardResponses(server, client));
    }

    private static void forwardRequests(Socket client, Socket server) {
        try (client;
                server) {
            client.getInputStream().transferTo(server.getOutputStream());
        } catch (IOException disconnected) {
            // Both sides are closed.
        }
    }

    private void forwardResponses(Socket server, Socket client) {
        try {
            DataInputStream in = new DataInputStream(server.getInputStream());
            OutputStream out = client.getOutputStream();
            byte[] header = new byte[FRAME_HEADER];
            while (true) {
                in.readFully(header);
                byte[] payload = in.readNBytes((header[0] & 0xff) << 16 | (header[1] & 0xff) << 8 | header[2] & 0xff);
                out.write(header);
                out.write(payload);
                count(header[3] == DATA ? payload.length : 0);
            }
        } catch (IOException disconnected) {
            // The other direction closes both sockets.
        }
    }

    private synchronized void count(int bytes) {
        dataBytes += bytes;
        if (dataBytes >= dataLimit) {
            goDown();
        }
    }

    @Override
    public synchronized void close() throws IOException {
        listener.close();
        goDown();
    }
}
