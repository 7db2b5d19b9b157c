package io.kvorum.testing;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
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

    private final int target;
    private final Set<TcpProxy.Connection> damaged = ConcurrentHashMap.newKeySet();
    private final Set<Long> cutProcesses = ConcurrentHashMap.newKeySet();
    private final Map<Long, Duration> delays = new ConcurrentHashMap<>();
    private final AtomicLong swallowed = new AtomicLong();
    private final TcpProxy proxy;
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
        this.proxy = new TcpProxy(port, this::serve);
    }

    /** Returns the port on which the proxy listens. */
    public int port() {
        return proxy.port();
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
        if (delay.isZero()) {
            delays.remove(processId);
        } else {
            delays.put(processId, delay);
        }
    }

    /** Removes all faults, and closes the connections that have lost data. */
    public void heal() {
        allCut = false;
        cutProcesses.clear();
        delays.clear();
        damaged.forEach(TcpProxy.Connection::close);
    }

    /** Returns the number of dropped data chunks and connection attempts, so that a test can check that its fault took effect. */
    public long swallowed() {
        return swallowed.get();
    }

    private void serve(TcpProxy.Connection connection) throws IOException {
        Owner owner = new Owner(connection.client());
        TcpProxy.Pump pump = (from, to) -> forward(connection, owner, from, to);
        try (connection) {
            if (isCut(owner)) {
                noteLoss(connection, owner);
                connection.client().getInputStream().transferTo(OutputStream.nullOutputStream());
            } else {
                connection.relay(target, pump, pump);
            }
        } finally {
            damaged.remove(connection);
        }
    }

    private void forward(TcpProxy.Connection connection, Owner owner, InputStream from, OutputStream to)
            throws IOException {
        byte[] buffer = new byte[BUFFER_BYTES];
        try (DelayLine out = new DelayLine(to)) {
            for (int count = from.read(buffer); count >= 0; count = from.read(buffer)) {
                if (isCut(owner) || damaged.contains(connection)) {
                    noteLoss(connection, owner);
                } else {
                    out.send(
                            buffer,
                            count,
                            delays.isEmpty() ? Duration.ZERO : delays.getOrDefault(owner.pid(), Duration.ZERO));
                }
            }
        }
    }

    private boolean isCut(Owner owner) {
        return allCut || !cutProcesses.isEmpty() && cutProcesses.contains(owner.pid());
    }

    /** Records dropped data. A concurrent heal may have missed the connection, so it is then closed here. */
    private void noteLoss(TcpProxy.Connection connection, Owner owner) {
        damaged.add(connection);
        swallowed.incrementAndGet();
        if (!isCut(owner)) {
            connection.close();
        }
    }

    /** Closes all connections and stops listening. */
    @Override
    public void close() {
        proxy.close();
    }

    /** The process that has connected. Finding it scans all open files of the machine, so that waits until a fault needs it. */
    private static final class Owner {
        private final Socket accepted;
        private long pid;

        Owner(Socket accepted) {
            this.accepted = accepted;
        }

        synchronized long pid() {
            if (pid == 0) {
                pid = SocketOwners.processOf(accepted.getPort(), accepted.getLocalPort());
            }
            return pid;
        }
    }
}
