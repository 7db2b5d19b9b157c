package io.kvorum.simulation.fuzz;

import io.kvorum.replication.message.PeerMessage;
import io.kvorum.spi.MemberId;

/**
 * A message in the network.
 *
 * @param step the step that created it, which identifies it in a replay together with the two members, the message's class and the ordinal
 * @param ordinal counts the step's messages of this class to this receiver
 * @param term the sender's at that time
 */
record Packet(int step, int ordinal, MemberId from, MemberId to, long term, PeerMessage message) {
    /** Whether only the ordinal tells the two apart. */
    boolean resembles(Packet other) {
        return step == other.step
                && from.equals(other.from)
                && to.equals(other.to)
                && message.getClass() == other.message.getClass();
    }
}
