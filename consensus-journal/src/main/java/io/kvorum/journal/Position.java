package io.kvorum.journal;

import io.kvorum.journal.store.Batch;
import io.kvorum.journal.store.Head;

/**
 * An entry of one particular history of the journal. Index and token together identify the entry and all entries before it.
 *
 * @param epoch the epoch in which the entry was appended; 0 if unknown
 * @param token the fencing token of the leader that appended it; 0 if unknown
 */
record Position(long index, long epoch, long token) {
    static final Position START = new Position(0, 0, 0);

    static Position endOf(Batch batch) {
        return new Position(batch.last(), batch.epoch(), batch.token());
    }

    /** Whether the head proves that the journal does not have this entry. */
    boolean conflictsWith(Head head) {
        return head.last() < index || head.last() == index && differsFrom(head.lastToken());
    }

    /** Whether the batch proves that the journal does not have this entry. */
    boolean conflictsWith(Batch batch) {
        if (batch.first() == index + 1) {
            return differsFrom(batch.previousToken());
        }
        return batch.first() <= index
                && index <= batch.last()
                && (epoch != 0 && epoch != batch.epoch() || token != 0 && token != batch.token());
    }

    private boolean differsFrom(long other) {
        return token != 0 && other != 0 && token != other;
    }

    /** The name by which an operator accepts the loss of this entry. */
    String id() {
        return index + "-" + epoch + "-" + Long.toHexString(token);
    }
}
