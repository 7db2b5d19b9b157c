package io.kvorum.examples.paxos;

import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.message.PeerMessage;
import java.util.List;

/** The messages of Paxos. A term is a ballot. */
sealed interface PaxosMessage extends PeerMessage {
    /** Phase 1a: asks for a promise, and for the accepted entries after an index. */
    record Prepare(long term, long after) implements PaxosMessage {}

    /** Phase 1b: the sender accepts no lower ballot. It reports where its log ends, and one page of the requested entries. */
    record Promise(
            long term, long lastIndex, long lastTerm, long previousIndex, long previousTerm, List<LogEntry> entries)
            implements PaxosMessage, WithEntries {}

    /** Phase 2a: proposes entries, and announces up to where entries are chosen. */
    record Accept(long term, long previousIndex, long previousTerm, long chosen, List<LogEntry> entries)
            implements PaxosMessage, WithEntries {}

    /** Phase 2b. */
    record Accepted(long term, long matchIndex) implements PaxosMessage, Acknowledgement {}

    /** The sender lacks the entry before an {@link Accept}, and needs all entries after {@code chosen}. */
    record Gap(long term, long previousIndex, long chosen) implements PaxosMessage, EntriesResponse {}

    /** The sender has promised a higher ballot. */
    record Preempted(long term) implements PaxosMessage {}

    record Heartbeat(long term, long chosen, long round) implements PaxosMessage {}

    record Confirmed(long term, long round) implements PaxosMessage {}

    /** The leader asks the receiver to run phase 1. */
    record TakeOver(long term) implements PaxosMessage {}
}
