package io.kvorum.tck;

import io.kvorum.spi.Experimental;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.random.RandomGenerator;

/**
 * A TCP relay on the loopback interface that does to a byte stream whatever a network may do. It never alters a byte. Thread-safe.
 * Experimental until a third-party plug-in's tests use it.
 */
@Experimental
public final class Relay implements AutoCloseable {
    /** The direction of a connection's bytes. */
    public enum Direction {
        TO_SERVER,
        TO_CLIENT
    }

    /** What the relay counts. A connection is {@code ENDED} once it can no longer carry bytes in one direction. */
    public enum Event {
        ACCEPTED,
        ENDED,
        READ_FROM_CLIENT,
        SPLIT,
        JOINED,
        STALLED,
        CUT
    }

    private record Fault(Event kind, Direction direction, long afterBytes, AtomicInteger times) {}

    private interface SocketTask {
        void run() throws IOException;
    }

    private final URI target;
    private final Random random;
    private final ServerSocket listener;
    private final Set<Connection> connections = ConcurrentHashMap.newKeySet();
    private final Set<InetAddress> sources = ConcurrentHashMap.newKeySet();
    private final Map<Event, Integer> events = new ConcurrentSkipListMap<>();

    @SuppressWarnings("JdkObsolete") // all connections append to it
    private final StringBuffer firstBytes = new StringBuffer();

    private volatile Fault fault;
    private volatile boolean scrambles;

    /** Listens on a free port, and forwards to the host and port of the URL, on which nothing needs to listen yet. */
    public Relay(String url, long seed) {
        target = URI.create(url);
        random = new Random(seed);
        try {
            listener = new ServerSocket(0, 256, InetAddress.getByName(target.getHost()));
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
        start(() -> {
            while (true) {
                start(new Connection(listener.accept())::serve);
            }
        });
    }

    /** Whether the URL has a loopback host and a port, as a relay's target must. */
    public static boolean isLoopback(String url) {
        return url.matches("[^:]+://(localhost|127(\\.\\d+){3}|\\[::1]):[1-9]\\d*(/.*)?");
    }

    /** Whether a TCP socket listens on the loopback URL. This opens no connection. */
    public static boolean isListening(String url) {
        URI uri = URI.create(url);
        try (ServerSocket probe = new ServerSocket()) {
            probe.bind(new InetSocketAddress(uri.getHost(), uri.getPort()));
            return false;
        } catch (IOException inUse) {
            return true;
        }
    }

    /** Draws a number from 1 to {@code max}, with each order of magnitude equally likely. */
    public static int longTail(RandomGenerator random, int max) {
        return (int) Math.min(max, Math.pow(max + 1.0, random.nextDouble()));
    }

    /** The target's URL with the relay's port. */
    public String url() {
        return target.toString().replaceFirst(":\\d+(?=/|$)", ":" + listener.getLocalPort());
    }

    /** Splits, joins and briefly delays bytes from now on. */
    public void scramble() {
        scrambles = true;
    }

    /** Stops reading one direction of so many connections, once each has carried so many more bytes, until {@link #heal}. */
    public void stall(Direction direction, long afterBytes, int connections) {
        fault = new Fault(Event.STALLED, direction, afterBytes, new AtomicInteger(connections));
    }

    /** Closes or resets so many connections, once each has carried so many more bytes in one direction. */
    public void cut(Direction direction, long afterBytes, int connections) {
        fault = new Fault(Event.CUT, direction, afterBytes, new AtomicInteger(connections));
    }

    /** Closes or resets all open connections. */
    public void cutAll() {
        connections.forEach(Connection::cut);
    }

    /** Makes the open connections lose everything without ending, like a firewall that has forgotten them. */
    public void silence() {
        connections.forEach(connection -> connection.silent = true);
    }

    /** Ends all stalls, and cuts no more connections. */
    public void heal() {
        fault = null;
    }

    /** How often the event has happened. */
    public int count(Event event) {
        return events.getOrDefault(event, 0);
    }

    /** The addresses that connections came from. */
    public Set<InetAddress> sources() {
        return Set.copyOf(sources);
    }

    /** Whether these bytes were in the first 256 KiB that the relay has read. */
    public boolean hasCarried(byte[] bytes) {
        return firstBytes.indexOf(new String(bytes, StandardCharsets.ISO_8859_1)) >= 0;
    }

    @Override
    public String toString() {
        return "relay to " + target + " " + events;
    }

    @Override
    public void close() {
        attempt(listener::close);
        heal();
        connections.forEach(Connection::close);
    }

    private void note(Event event) {
        events.merge(event, 1, Integer::sum);
    }

    private static void start(SocketTask task) {
        Thread thread = new Thread(() -> attempt(task), "relay");
        thread.setDaemon(true);
        thread.start();
    }

    private static void attempt(SocketTask task) {
        try {
            task.run();
        } catch (IOException disconnected) {
            // The two sides see the end of their connections.
        }
    }

    private final class Connection {
        private final Socket client;
        private final Socket server = new Socket();
        private final AtomicInteger endedDirections = new AtomicInteger();
        private volatile boolean silent;

        Connection(Socket client) {
            this.client = client;
            connections.add(this);
            sources.add(client.getInetAddress());
            note(Event.ACCEPTED);
        }

        void serve() {
            attempt(() -> server.connect(new InetSocketAddress(target.getHost(), target.getPort())));
            start(() -> forward(Direction.TO_CLIENT, server, client));
            attempt(() -> forward(Direction.TO_SERVER, client, server));
        }

        @SuppressWarnings("ReferenceEquality") // each fault counts its bytes from zero
        private void forward(Direction direction, Socket from, Socket to) throws IOException {
            byte[] buffer = new byte[64 * 1024];
            Fault counted = null;
            long carried = 0;
            try {
                to.setTcpNoDelay(true);
                for (int length; (length = read(direction, from.getInputStream(), buffer)) >= 0; ) {
                    Fault current = fault;
                    carried = current == counted ? carried : 0;
                    counted = current;
                    long before = current == null || current.direction != direction ? -1 : current.afterBytes - carried;
                    boolean strikes = before >= 0 && before < length && current.times.getAndDecrement() > 0;
                    carried += length;
                    write(to, buffer, 0, strikes ? (int) before : length);
                    if (strikes && current.kind == Event.CUT) {
                        cut();
                    } else if (strikes) {
                        note(Event.STALLED);
                        while (fault != null && fault.kind == Event.STALLED) {
                            LockSupport.parkNanos(5_000_000);
                        }
                        write(to, buffer, (int) before, length);
                    }
                }
            } finally {
                if (endedDirections.incrementAndGet() == 1) {
                    note(Event.ENDED);
                    attempt(silent ? () -> {} : to::shutdownOutput);
                } else {
                    close();
                }
            }
        }

        private int read(Direction direction, InputStream in, byte[] buffer) throws IOException {
            int length = in.read(buffer);
            if (length > 0 && scrambles && random.nextInt(3) == 0) {
                LockSupport.parkNanos(250_000L * longTail(random, 40));
                if (length < buffer.length && in.available() > 0) {
                    length += in.read(buffer, length, buffer.length - length);
                    note(Event.JOINED);
                }
            }
            if (length > 0 && direction == Direction.TO_SERVER) {
                note(Event.READ_FROM_CLIENT);
            }
            if (length > 0 && firstBytes.length() < 256 * 1024) {
                firstBytes.append(new String(buffer, 0, length, StandardCharsets.ISO_8859_1));
            }
            return length;
        }

        /** Splits mostly near the two ends, where the headers and trailers are. The pause lets the receiver see each piece alone. */
        private void write(Socket to, byte[] buffer, int start, int end) throws IOException {
            for (int position = start; position < end && !silent; ) {
                int piece = end - position;
                if (scrambles && piece > 1 && random.nextInt(4) > 0) {
                    int distance = longTail(random, piece - 1);
                    piece = random.nextInt(4) > 0 ? distance : piece - distance;
                    note(Event.SPLIT);
                }
                to.getOutputStream().write(buffer, position, piece);
                position += piece;
                LockSupport.parkNanos(position < end ? 300_000 : 0);
            }
        }

        void cut() {
            boolean reset = random.nextBoolean();
            attempt(() -> client.setSoLinger(reset, 0));
            attempt(() -> server.setSoLinger(reset, 0));
            close();
            note(Event.CUT);
        }

        void close() {
            connections.remove(this);
            attempt(client::close);
            attempt(server::close);
        }
    }
}
