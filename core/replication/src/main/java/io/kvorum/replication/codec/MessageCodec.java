package io.kvorum.replication.codec;

import io.kvorum.replication.message.PeerMessage;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.Experimental;
import io.kvorum.spi.MemberId;

/**
 * The wire format of a protocol, including the shared messages of {@link PeerMessage}. Any thread.
 * Experimental until a third protocol, besides Raft and Paxos, uses it unchanged.
 */
@Experimental
public interface MessageCodec {
    /** A message is the concatenation of both parts. The shared part holds payloads, which are not copied for each receiver. */
    @SuppressWarnings("ArrayRecordComponent") // passed on as varargs, and never compared
    record Encoded(Bytes head, Bytes[] shared) {}

    Encoded encode(PeerMessage message);

    /**
     * Parses a message and validates it, at least with {@link io.kvorum.replication.message.MessageChecks#check}.
     *
     * @throws RuntimeException if it is invalid; the driver then drops and counts it
     */
    PeerMessage decode(MemberId from, Bytes encoded);
}
