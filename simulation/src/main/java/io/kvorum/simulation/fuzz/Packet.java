package io.kvorum.simulation.fuzz;

import io.kvorum.replication.message.PeerMessage;
import io.kvorum.spi.MemberId;

/**
 * A message in the network.
 *
 * @param ordinal within the series; the two identify the message in a replay
 * @param term the sender's at that time
 */
record Packet(Series series, int ordinal, long term, PeerMessage message) {
    /** The messages of one class that one step creates between two members. */
    record Series(int step, MemberId from, MemberId to, Class<?> type) {}

    MemberId from() {
        return series.from();
    }

    MemberId to() {
        return series.to();
    }
}
