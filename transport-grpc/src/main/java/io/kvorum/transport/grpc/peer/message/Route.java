package io.kvorum.transport.grpc.peer.message;

import io.grpc.ManagedChannel;
import io.netty.channel.EventLoop;
import java.util.Optional;

/** The two links for messages of one urgency to one member. The reverse link stands by, and is used while the direct one is down. */
record Route(PeerLink direct, PeerLink reverse) {
    /** Opens the connection of a link's next attempt. */
    interface Dialer {
        /** Empty if there is no way to connect; the link then waits until it is restarted. */
        Optional<Connection> open(EventLoop loop);
    }

    /** @param offersReverse whether the other member may make reverse calls over it */
    record Connection(ManagedChannel channel, boolean offersReverse) {}

    /** The direct link also queues messages while neither is connected. */
    PeerLink current() {
        return isReversed() ? reverse : direct;
    }

    boolean isReversed() {
        return direct.connectedSince() == 0 && reverse.connectedSince() != 0;
    }

    /** Since when one of the links has been connected; 0 if neither is. */
    long connectedSince() {
        long directSince = direct.connectedSince();
        long reverseSince = reverse.connectedSince();
        return directSince == 0 || reverseSince == 0
                ? Math.max(directSince, reverseSince)
                : Math.min(directSince, reverseSince);
    }

    long queuedBytes() {
        return direct.queuedBytes() + reverse.queuedBytes();
    }

    void close() {
        direct.close();
        reverse.close();
    }
}
