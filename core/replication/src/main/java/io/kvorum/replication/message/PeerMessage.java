package io.kvorum.replication.message;

import io.kvorum.replication.log.LogEntry;
import io.kvorum.spi.Experimental;
import io.kvorum.spi.consensus.SnapshotMeta;
import java.util.List;

/**
 * A message between members. The records here serve forwarding, reads and snapshots in every protocol; a protocol adds its own. Messages
 * may be lost, delayed, duplicated and reordered. Experimental until a third protocol, besides Raft and Paxos, uses it unchanged.
 */
@Experimental
public interface PeerMessage {
    /** The sender's term, which Paxos calls a ballot. */
    long term();

    /** Carries consecutive entries. The driver sends it as bulk traffic, and counts it in the replication statistics. */
    interface WithEntries extends PeerMessage {
        /** The index of the entry before the first one. */
        long previousIndex();

        long previousTerm();

        List<LogEntry> entries();
    }

    /** Responds to {@link WithEntries}. */
    interface EntriesResponse extends PeerMessage {}

    /** Confirms that the sender's log durably matches the leader's up to an index. */
    interface Acknowledgement extends EntriesResponse {
        long matchIndex();
    }

    /**
     * Commands that a follower passes on (CON-8). The leader takes them only in the very term they were sent in, and only
     * in ascending order of {@code (incarnation, sequence)}: so a repeated message has no effect (CON-9).
     *
     * @param incarnation ascends with each start of the sender
     * @param firstSequence number of the first command; the others follow without gap
     */
    record ForwardedProposals(long term, long incarnation, long firstSequence, List<ForwardedCommand> commands)
            implements PeerMessage {
        public ForwardedProposals {
            commands = List.copyOf(commands);
        }
    }

    /** Some forwarded commands were certainly not appended. */
    record ProposalsRefused(long term, long incarnation, long firstSequence, int count, ForwardingRefusal reason)
            implements PeerMessage {}

    /** A follower asks for an index to read at. */
    record ReadIndexRequest(long term, long requestId) implements PeerMessage {}

    /** Answer to {@link ReadIndexRequest}. */
    record ReadIndexResponse(long term, long requestId, long index) implements PeerMessage {}

    /**
     * Take over a snapshot: the log no longer reaches back to what the receiver has. Travels ahead of the snapshot itself.
     */
    record SnapshotOffer(long term, SnapshotMeta meta) implements PeerMessage {}
}
