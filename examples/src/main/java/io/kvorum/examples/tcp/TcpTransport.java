package io.kvorum.examples.tcp;

import io.kvorum.examples.tcp.Hello.Kind;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.SnapshotSource;
import io.kvorum.spi.peer.PeerCallException;
import io.kvorum.spi.peer.PeerCallException.Outcome;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerChannel.Urgency;
import io.kvorum.spi.peer.PeerContext;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.spi.peer.PeerState;
import io.kvorum.spi.peer.PeerTarget;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.runtime.Cancellable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/**
 * Keeps two connections to each member, one for each urgency (PEER-23). Each call and each snapshot opens its own connection, which is
 * simple but slow: a transport for production would share one among its calls.
 */
final class TcpTransport implements PeerTransport {
    /** The timeout for each chunk of a snapshot, and for sealing it. */
    static final Duration SNAPSHOT_STEP = Duration.ofMinutes(5);

    private static final int CHUNK_BYTES = 256 * 1024;
    private static final PeerReceiver NO_RECEIVER = (from, message) -> {};

    private record Route(MemberId member, Urgency urgency) {}

    private interface Exchange<T> {
        T run(Connection connection) throws IOException;
    }

    private final PeerContext context;
    private final Sockets sockets;
    private final Peers peers;
    private final Map<String, PeerChannel> channels = new ConcurrentHashMap<>();
    private final Map<String, PeerReceiver> receivers = new ConcurrentHashMap<>();
    private final Map<Route, Link> links = new HashMap<>();
    private boolean closed;

    TcpTransport(PeerContext context) {
        this.context = context;
        this.sockets = new Sockets(context);
        this.peers = new Peers(context, sockets);
    }

    @Override
    public void start() {
        Inbound inbound = new Inbound(peers, sockets, name -> receivers.getOrDefault(name, NO_RECEIVER), new Object());
        context.listenUrls().forEach(url -> sockets.listen(url, inbound));
    }

    @Override
    public synchronized void setPeers(Membership membership) {
        peers.set(membership);
        for (Route route : List.copyOf(links.keySet())) {
            if (peers.urls(route.member).isEmpty()) {
                Optional.ofNullable(links.remove(route)).ifPresent(Link::close);
            }
        }
        membership.members().stream()
                .filter(member -> !member.id().equals(context.memberId()))
                .forEach(member -> Stream.of(Urgency.values()).forEach(urgency -> link(member.id(), urgency)));
    }

    private synchronized Optional<Link> link(MemberId member, Urgency urgency) {
        Route route = new Route(member, urgency);
        if (!closed && !links.containsKey(route) && !peers.urls(member).isEmpty()) {
            Link link = new Link(member, peers, sockets, context.runtime());
            if (sockets.execute(link)) {
                links.put(route, link);
            }
        }
        return Optional.ofNullable(links.get(route));
    }

    @Override
    public synchronized Optional<PeerState> peerState(MemberId member) {
        return Optional.ofNullable(links.get(new Route(member, Urgency.URGENT)))
                .filter(link -> !peers.listedUrls(member).isEmpty())
                .map(Link::state);
    }

    @Override
    public PeerChannel channel(String name) {
        return channels.computeIfAbsent(name, Channel::new);
    }

    @Override
    public CompletionStage<Void> sendSnapshot(MemberId to, String channel, Bytes head, SnapshotSource source) {
        return exchange(new PeerTarget.Known(to), Kind.SNAPSHOT, channel, connection -> {
                    connection.closeAfter(SNAPSHOT_STEP);
                    writeAndConfirm(connection, head);
                    long position = connection.in.readLong();
                    ByteBuffer chunk = ByteBuffer.allocate(CHUNK_BYTES);
                    for (int length; (length = source.read(position, chunk.clear())) > 0; position += length) {
                        connection.closeAfter(SNAPSHOT_STEP);
                        connection.write(List.of(Bytes.wrap(chunk.array(), 0, length)));
                        LockSupport.parkNanos(length
                                * 1_000_000_000L
                                / source.bytesPerSecond().orElse(Long.MAX_VALUE));
                    }
                    writeAndConfirm(connection, Bytes.EMPTY);
                    return position;
                })
                .thenRun(() -> {});
    }

    private static void writeAndConfirm(Connection connection, Bytes frame) throws IOException {
        connection.write(List.of(frame));
        connection.out.flush();
        if (!connection.in.readBoolean()) {
            throw new PeerCallException(Outcome.REFUSED, "the receiver has refused the request");
        }
    }

    /** PEER-6: after the handshake, the request may have arrived, so a failure's outcome is unknown. Nothing is retried. */
    // region exchange
    private <T> CompletableFuture<T> exchange(PeerTarget to, Kind kind, String channel, Exchange<T> exchange) {
        CompletableFuture<T> result = new CompletableFuture<>();
        boolean started = sockets.execute(() -> {
            try (Connection connection = peers.connect(to, kind, channel)) {
                result.complete(exchange.run(connection));
            } catch (PeerCallException refusedOrUnreachable) {
                result.completeExceptionally(refusedOrUnreachable);
            } catch (IOException | RuntimeException broken) {
                result.completeExceptionally(new PeerCallException(Outcome.UNKNOWN, to + ": " + broken));
            }
        });
        if (!started) {
            result.completeExceptionally(new PeerCallException(Outcome.UNREACHABLE, "closed or too busy"));
        }
        return result;
    }
    // endregion

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
            links.values().forEach(Link::close);
            links.clear();
        }
        sockets.close();
    }

    private final class Channel implements PeerChannel {
        private final String name;

        Channel(String name) {
            this.name = name;
        }

        @Override
        public void receive(PeerReceiver receiver) {
            receivers.put(name, receiver);
        }

        @Override
        public void send(MemberId to, Urgency urgency, Bytes head, Bytes... shared) {
            List<Bytes> parts =
                    Stream.concat(Stream.of(head), Stream.of(shared)).toList();
            link(to, urgency).ifPresent(link -> link.send(name, parts));
        }

        @Override
        public CompletionStage<Bytes> call(PeerTarget to, Bytes request, Duration timeout) {
            CompletableFuture<Bytes> response = exchange(to, Kind.CALL, name, connection -> {
                connection.closeAfter(timeout);
                connection.out.writeLong(timeout.toMillis());
                writeAndConfirm(connection, request);
                return connection.read();
            });
            Cancellable deadline = sockets.schedule(
                    timeout,
                    () -> response.completeExceptionally(new PeerCallException(Outcome.UNKNOWN, to + " timed out")));
            return response.whenComplete((bytes, failure) -> deadline.cancel());
        }
    }
}
