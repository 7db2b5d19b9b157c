package io.kvorum.examples.tcp;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.peer.PeerCallException;
import io.kvorum.spi.peer.PeerState;
import io.kvorum.spi.peer.PeerTarget;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** The messages of one urgency to one member: a bounded queue, and a thread that connects, writes and reconnects. */
final class Link implements Runnable {
    /** No channel has this name. */
    static final String PING = "";

    private static final int MESSAGES_MAX = 8192;
    private static final long PING_NANOSECONDS = 500_000_000;
    private static final long PAUSE_MILLISECONDS = 100;

    private record Message(String channel, List<Bytes> parts, int bytes) {}

    private final MemberId member;
    private final Peers peers;
    private final Sockets sockets;
    private final Clock clock;
    private final Metrics.Counter dropped;
    private final BlockingQueue<Message> queue = new LinkedBlockingQueue<>(MESSAGES_MAX);
    private final Semaphore freeBytes = new Semaphore(Connection.FRAME_BYTES_MAX);
    private final CountDownLatch closed = new CountDownLatch(1);
    private volatile PeerState state = new PeerState(0, 0);

    Link(MemberId member, Peers peers, Sockets sockets, NodeRuntime runtime) {
        this.member = member;
        this.peers = peers;
        this.sockets = sockets;
        this.clock = runtime.clock();
        this.dropped = runtime.metrics()
                .counter("peer_messages_dropped_total", "Messages that did not fit in a peer's queue.");
    }

    /** PEER-1 and PEER-13: never waits. */
    void send(String channel, List<Bytes> parts) {
        Message message = new Message(
                channel, parts, parts.stream().mapToInt(Bytes::length).sum());
        if (!freeBytes.tryAcquire(message.bytes)) {
            dropped.increment();
        } else if (!queue.offer(message)) {
            freeBytes.release(message.bytes);
            dropped.increment();
        }
    }

    PeerState state() {
        return state;
    }

    @Override
    public void run() {
        try {
            do {
                try (Connection connection = peers.connect(new PeerTarget.Known(member), Hello.Kind.MESSAGES, "")) {
                    carry(connection);
                } catch (IOException | PeerCallException broken) {
                    state = new PeerState(0, 0);
                    for (Message stale = queue.poll(); stale != null; stale = queue.poll()) {
                        freeBytes.release(stale.bytes);
                    }
                }
            } while (!closed.await(PAUSE_MILLISECONDS, TimeUnit.MILLISECONDS)); // PEER-22: never gives up
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }

    /** PEER-25: the deadline closes a connection whose pings get no response. */
    private void carry(Connection connection) throws IOException, InterruptedException {
        long since = clock.nanoseconds() | 1;
        while (isOpen()) {
            long start = clock.nanoseconds();
            connection.out.writeUTF(PING);
            connection.out.flush();
            connection.in.readByte();
            state = new PeerState(since, clock.nanoseconds() - start);
            connection.closeAfter(sockets.timeout().plusNanos(PING_NANOSECONDS));
            for (long end = clock.nanoseconds() + PING_NANOSECONDS; isOpen() && clock.nanoseconds() - end < 0; ) {
                Message message = queue.poll(PAUSE_MILLISECONDS, TimeUnit.MILLISECONDS);
                if (message != null) {
                    freeBytes.release(message.bytes);
                    connection.out.writeUTF(message.channel);
                    connection.write(message.parts);
                }
                if (queue.isEmpty()) {
                    connection.out.flush();
                }
            }
        }
    }

    private boolean isOpen() {
        return closed.getCount() > 0;
    }

    void close() {
        closed.countDown();
    }
}
