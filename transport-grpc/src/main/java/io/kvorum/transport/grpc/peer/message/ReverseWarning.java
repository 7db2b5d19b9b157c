package io.kvorum.transport.grpc.peer.message;

/**
 * Decides when to warn that a member is reachable only over its own connections. The two directions of a member that starts or stops do
 * not open or close at the same moment, so a brief use of the reverse link says nothing about the network. Not thread-safe.
 */
final class ReverseWarning {
    private static final int CONSECUTIVE_PINGS = 5;

    private long reversedPings;

    /** Records which link is in use at a ping. Returns true once for each lasting use of the reverse link. */
    boolean isDueAfterPing(boolean reversed) {
        reversedPings = reversed ? reversedPings + 1 : 0;
        return reversedPings == CONSECUTIVE_PINGS;
    }
}
