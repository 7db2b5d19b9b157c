package io.kvorum.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * A TCP proxy in front of a member's peer port that can delay or drop traffic, either all of it or that of one process. Connections stay
 * open while traffic is dropped, as with a cut cable. Thread-safe.
 *
 * <p>Processes can be identified only on Linux. On other systems, faults for a single process have no effect.
 */
public final class PeerProxy implements AutoCloseable {
    private static final int BUFFER_BYTES = 64 * 1024;

    private final ServerSocket listener;
    private final int target;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final Set<Long> cutProcesses = ConcurrentHashMap.newKeySet();
    private final Map<Long, Duration> delays = new ConcurrentHashMap<>();
    private final AtomicLong swallowed = new AtomicLong();
    private volatile boolean allCut;

    /**
     * Starts listening on the loopback address.
     *
     * @param port the port to which peers connect
     * @param target the local port to forward to; nothing needs to listen on it yet
     * @throws UncheckedIOException if the port is in use
     */
    public PeerProxy(int port, int target) {
        this.target = target;
        try {
            listener = new ServerSocket();
            listener.setReuseAddress(true);
            listener.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot listen on port " + port, failure);
        }
        start("peer-proxy-" + port, this::accept);
    }

    private static void start(String name, Runnable task) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        thread.start();
    }

    /** Returns the port on which the proxy listens. */
    public int port() {
        return listener.getLocalPort();
    }

    /** Drops all traffic until {@link #heal}. */
    public void cutAll() {
        allCut = true;
    }

    /** Drops the traffic to and from one process until {@link #heal}. */
    public void cut(long processId) {
        cutProcesses.add(processId);
    }

    /** Delays the traffic to and from one process. Zero removes the delay. */
    public void delay(long processId, Duration delay) {
        delays.put(processId, delay);
    }

    /** Removes all faults, and closes the connections that have lost data. */
    public void heal() {
        allCut = false;
        cutProcesses.clear();
        delays.clear();
        connections.stream().filter(connection -> connection.damaged).forEach(Connection::close);
    }

    /** Returns the number of dropped data chunks and connection attempts, so that a test can check that its fault took effect. */
    public long swallowed() {
        return swallowed.get();
    }

    private void accept() {
        while (!listener.isClosed()) {
            try {
                Connection connection = new Connection(listener.accept());
                connections.add(connection);
                start("peer-proxy-connect", connection::open);
            } catch (IOException closed) {
                return;
            }
        }
    }

    private final class Connection {
        private final Socket inbound;
        private final Socket outbound = new Socket();
        private volatile long processId;
        private volatile boolean damaged;

        Connection(Socket inbound) {
            this.inbound = inbound;
        }

        boolean isCut() {
            return allCut || cutProcesses.contains(processId);
        }

        void open() {
            processId = SocketOwners.processOf(inbound.getPort());
            try {
                if (isCut()) {
                    noteLoss();
                    inbound.getInputStream().transferTo(OutputStream.nullOutputStream());
                    close();
                    return;
                }
                outbound.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), target));
                start("peer-proxy-back", () -> pump(outbound, inbound));
                pump(inbound, outbound);
            } catch (IOException ended) {
                close();
            }
        }

        /** Records dropped data. A concurrent heal may have missed the flag, so the connection is then closed here. */
        private void noteLoss() {
            damaged = true;
            swallowed.incrementAndGet();
            if (!isCut()) {
                close();
            }
        }

        private void pump(Socket from, Socket to) {
            byte[] buffer = new byte[BUFFER_BYTES];
            try (DelayLine out = new DelayLine(to.getOutputStream())) {
                InputStream in = from.getInputStream();
                int count = in.read(buffer);
                while (count >= 0) {
                    if (isCut() || damaged) {
                        noteLoss();
                    } else {
                        out.send(buffer, count, delays.getOrDefault(processId, Duration.ZERO));
                    }
                    count = in.read(buffer);
                }
            } catch (IOException ended) {
                // One side has disconnected; close the other too.
            }
            close();
        }

        void close() {
            connections.remove(this);
            try {
                inbound.close();
                outbound.close();
            } catch (IOException ignored) {
                // Nothing more can be done with these sockets.
            }
        }
    }

    /** Closes all connections and stops listening. */
    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        connections.forEach(Connection::close);
    }
}
