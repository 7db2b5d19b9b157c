package io.kvorum.tck.sim.network;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.Experimental;
import io.kvorum.spi.MemberId;

/** Sees what members send over a {@link SimulatedNetwork}. Experimental until a third-party consensus plug-in uses it. */
@Experimental
@FunctionalInterface
public interface MessageObserver {
    /** How a payload is sent. */
    enum Kind {
        MESSAGE,
        REQUEST,
        RESPONSE,
        /** The start of a snapshot transfer; the payload is its head. */
        SNAPSHOT
    }

    /** Returns the action to run each time that the payload arrives, which may be never. */
    Runnable sent(MemberId from, MemberId to, String channel, Kind kind, Bytes payload);
}
