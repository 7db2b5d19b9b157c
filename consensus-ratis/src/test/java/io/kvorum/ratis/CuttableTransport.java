package io.kvorum.ratis;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.SnapshotSink;
import io.kvorum.spi.consensus.SnapshotSource;
import io.kvorum.spi.peer.PeerCallException;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.spi.peer.PeerState;
import io.kvorum.spi.peer.PeerTarget;
import io.kvorum.spi.peer.PeerTransport;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** A transport whose member can be cut off from all others, and joined to them again. */
final class CuttableTransport implements PeerTransport {
    private final PeerTransport transport;
    private final AtomicInteger voteRequests = new AtomicInteger();
    private final AtomicBoolean throwNext = new AtomicBoolean();
    private volatile boolean cut;
    private volatile boolean ignoringPeerUpdates;

    CuttableTransport(PeerTransport transport) {
        this.transport = transport;
    }

    void cut() {
        cut = true;
    }

    int voteRequests() {
        return voteRequests.get();
    }

    /** The next append request fails with an exception in the calling thread. */
    void throwOnNextAppend() {
        throwNext.set(true);
    }

    void ignorePeerUpdates() {
        ignoringPeerUpdates = true;
    }

    void heal() {
        cut = false;
    }

    private static <T> CompletableFuture<T> lost() {
        return CompletableFuture.failedFuture(new PeerCallException(PeerCallException.Outcome.UNKNOWN, "cut off"));
    }

    @Override
    public void start() {
        transport.start();
    }

    @Override
    public void setPeers(Membership membership) {
        if (!ignoringPeerUpdates) {
            transport.setPeers(membership);
        }
    }

    @Override
    public PeerChannel channel(String name) {
        return new Channel(transport.channel(name));
    }

    @Override
    public CompletionStage<Void> sendSnapshot(MemberId to, String channel, Bytes head, SnapshotSource source) {
        return cut ? lost() : transport.sendSnapshot(to, channel, head, source);
    }

    @Override
    public Optional<PeerState> peerState(MemberId member) {
        return cut ? Optional.empty() : transport.peerState(member);
    }

    @Override
    public void close() {
        transport.close();
    }

    private final class Channel implements PeerChannel {
        private final PeerChannel channel;

        Channel(PeerChannel channel) {
            this.channel = channel;
        }

        @Override
        public void send(MemberId to, Urgency urgency, Bytes head, Bytes... shared) {
            if (!cut) {
                channel.send(to, urgency, head, shared);
            }
        }

        @Override
        public CompletionStage<Bytes> call(PeerTarget to, Bytes request, Duration timeout) {
            if (PeerMessage.kind(request) == PeerMessage.Kind.VOTE) {
                voteRequests.incrementAndGet();
            }
            if (PeerMessage.kind(request) == PeerMessage.Kind.APPEND && throwNext.getAndSet(false)) {
                throw new IllegalStateException("injected by the test");
            }
            return cut ? lost() : channel.call(to, request, timeout);
        }

        @Override
        public void receive(PeerReceiver receiver) {
            channel.receive(new PeerReceiver() {
                @Override
                public void onMessage(MemberId from, Bytes message) {
                    if (!cut) {
                        receiver.onMessage(from, message);
                    }
                }

                @Override
                public CompletionStage<Bytes> onCall(Optional<MemberId> from, Bytes request) {
                    return cut ? lost() : receiver.onCall(from, request);
                }

                @Override
                public CompletionStage<SnapshotSink> onSnapshot(MemberId from, Bytes head) {
                    return cut ? lost() : receiver.onSnapshot(from, head);
                }
            });
        }
    }
}
