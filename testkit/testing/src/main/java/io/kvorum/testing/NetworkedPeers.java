package io.kvorum.testing;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.SnapshotSource;
import io.kvorum.spi.peer.PeerCallException;
import io.kvorum.spi.peer.PeerCallException.Outcome;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.spi.peer.PeerState;
import io.kvorum.spi.peer.PeerTarget;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;

/** One member's peer transport, over a {@link Network} that drops and delays messages on demand. Thread-safe. */
final class NetworkedPeers implements PeerTransport {
    /** The capacity of the lane for delayed messages that are due. If it is full, they wait longer. */
    private static final int DELAYED_MAX = 10_000;

    private final String name;
    private final Network network;
    private final PeerTransport transport;
    private final NodeRuntime runtime;
    private final Lane delayed;
    private final Map<String, PeerChannel> channels = new ConcurrentHashMap<>();

    NetworkedPeers(String name, Network network, PeerTransport transport, NodeRuntime runtime) {
        this.name = name;
        this.network = network;
        this.transport = transport;
        this.runtime = runtime;
        this.delayed = runtime.lane("delayed-messages", DELAYED_MAX);
    }

    @Override
    public void start() {
        transport.start();
    }

    @Override
    public void setPeers(Membership membership) {
        transport.setPeers(membership);
    }

    @Override
    public PeerChannel channel(String channel) {
        return channels.computeIfAbsent(channel, absent -> new Channel(transport.channel(channel)));
    }

    @Override
    public CompletionStage<Void> sendSnapshot(MemberId to, String channel, Bytes head, SnapshotSource source) {
        return network.isCut(name, to) ? unreachable() : transport.sendSnapshot(to, channel, head, source);
    }

    /** The state from the underlying transport, except that a cut link has no connection. */
    @Override
    public Optional<PeerState> peerState(MemberId member) {
        return transport.peerState(member).map(state -> network.isCut(name, member) ? new PeerState(0, 0) : state);
    }

    @Override
    public void close() {
        transport.close();
    }

    private static <T> CompletionStage<T> unreachable() {
        return CompletableFuture.failedFuture(new PeerCallException(Outcome.UNREACHABLE, "the test has cut this link"));
    }

    private final class Channel implements PeerChannel {
        private final PeerChannel channel;

        Channel(PeerChannel channel) {
            this.channel = channel;
        }

        @Override
        public void send(MemberId to, Urgency urgency, Bytes head, Bytes... shared) {
            if (network.isCut(name, to)) {
                return;
            }
            Duration delay = network.delay(name, to);
            if (delay.isZero()) {
                channel.send(to, urgency, head, shared);
            } else {
                runtime.schedule(delayed, delay, () -> {
                    if (!network.isCut(name, to)) {
                        channel.send(to, urgency, head, shared);
                    }
                });
            }
        }

        @Override
        public CompletionStage<Bytes> call(PeerTarget to, Bytes request, Duration timeout) {
            return network.isCut(name, to) ? unreachable() : channel.call(to, request, timeout);
        }

        @Override
        public void receive(PeerReceiver receiver) {
            channel.receive(receiver);
        }
    }
}
