package io.kvorum.simulation.part;

import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerTransport;
import io.kvorum.tck.sim.network.MessageObserver;
import java.util.HashSet;
import java.util.Set;

/** Learns which channels the consensus opens, to tell its messages from the engine's. */
public final class ConsensusChannels {
    private final Set<String> names = new HashSet<>();

    /** Wraps the transport that the consensus gets. */
    public PeerTransport watch(PeerTransport peers) {
        return new PeerDecorator(peers) {
            @Override
            public PeerChannel channel(String name) {
                names.add(name);
                return transport.channel(name);
            }
        };
    }

    /** Passes on only what is sent on those channels. */
    public MessageObserver filter(MessageObserver observer) {
        return (from, to, channel, kind, payload) ->
                names.contains(channel) ? observer.sent(from, to, channel, kind, payload) : () -> {};
    }
}
