package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.server.MeasuredMember;
import io.kvorum.benchmarks.server.MeasuredServer;
import io.kvorum.benchmarks.server.ServerCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.locks.LockSupport;

/** Proxies that delay the traffic between members. A member listens for peers on 127.0.0.2, and its proxy at the address that it advertises. */
final class PeerDelay implements AutoCloseable {
    private static final String LISTEN = "--listen-peer-urls=http://";
    private static final String ADVERTISED = "127.0.0.1";
    private static final String HIDDEN = "127.0.0.2";
    private static final int CHUNK_BYTES = 65_536;
    private static final int CHUNKS_MAX = 1_024;

    private final List<ServerSocket> listeners = new ArrayList<>();
    private volatile long oneWayNanoseconds;

    /** An empty chunk marks the end. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Chunk(long due, byte[] bytes) {}

    private interface Task {
        void run() throws IOException, InterruptedException;
    }

    /** Like {@link ServerCommand#start}, but behind proxies. */
    public MeasuredServer start(ServerCommand command) {
        List<String> words = new ArrayList<>(command.words());
        words.replaceAll(word -> word.replace(LISTEN + ADVERTISED, LISTEN + HIDDEN));
        MeasuredServer server = new ServerCommand(
                        command.name(), command.members(), words, command.environment(), command.root())
                .create();
        for (MeasuredMember member : server.members()) {
            listen(member.command().stream()
                    .filter(word -> word.startsWith(LISTEN + HIDDEN))
                    .mapToInt(word -> Integer.parseInt(word.substring(word.lastIndexOf(':') + 1)))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(
                            "to delay its peers, " + command.name() + " needs " + LISTEN + ADVERTISED + ":{peer}")));
        }
        server.launch();
        server.members().forEach(server::awaitAnswer);
        return server;
    }

    /** For all servers; there is no delay at first. */
    public void setRoundTrip(Duration roundTrip) {
        oneWayNanoseconds = roundTrip.toNanos() / 2;
    }

    private void listen(int port) {
        try {
            ServerSocket listener = new ServerSocket();
            listeners.add(listener);
            listener.bind(new InetSocketAddress(ADVERTISED, port));
            inThread(listener, () -> {
                while (true) {
                    Socket caller = listener.accept();
                    inThread(caller, () -> connect(caller, port));
                }
            });
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot listen on port " + port, failure);
        }
    }

    private void connect(Socket caller, int port) throws IOException, InterruptedException {
        try (Socket member = new Socket(HIDDEN, port)) {
            inThread(member, () -> relay(member, caller));
            relay(caller, member);
        }
    }

    private void relay(Socket from, Socket to) throws IOException, InterruptedException {
        to.setTcpNoDelay(true);
        BlockingQueue<Chunk> chunks = new LinkedBlockingQueue<>(CHUNKS_MAX);
        inThread(to, () -> {
            for (Chunk chunk = chunks.take(); chunk.bytes().length > 0; chunk = chunks.take()) {
                while (chunk.due() - System.nanoTime() > 0) {
                    LockSupport.parkNanos(chunk.due() - System.nanoTime());
                }
                to.getOutputStream().write(chunk.bytes());
            }
        });
        InputStream in = from.getInputStream();
        byte[] buffer = new byte[CHUNK_BYTES];
        try {
            for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
                chunks.put(new Chunk(System.nanoTime() + oneWayNanoseconds, Arrays.copyOf(buffer, length)));
            }
        } finally {
            chunks.clear();
            chunks.add(new Chunk(0, new byte[0]));
        }
    }

    /** Closes the socket when the task ends. */
    private static void inThread(AutoCloseable socket, Task task) {
        Thread thread = new Thread(
                () -> {
                    try (socket) {
                        task.run();
                    } catch (Exception closed) {
                        // The members connect again.
                    }
                },
                "peer-delay");
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public void close() throws IOException {
        for (ServerSocket listener : listeners) {
            listener.close();
        }
    }
}
