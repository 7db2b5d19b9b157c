package io.kvorum.state.part;

import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.access.Caller;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.util.ArrayList;
import java.util.List;

/** What the operations of one drained list of entries leave behind. Apply lane. */
public final class Turn {
    private final WriteBatch batch = new WriteBatch();
    private List<RevisionChanges> changes = new ArrayList<>();
    private long index;
    private long wallMilliseconds;
    private Caller caller = Caller.ANONYMOUS;

    /** The entry whose operation is executed. */
    public long index() {
        return index;
    }

    /** When it was asked for, by the wall clock of the member that was asked. */
    public long wallMilliseconds() {
        return wallMilliseconds;
    }

    /** Goes on with the operation of another entry. */
    public void enter(long entryIndex) {
        index = entryIndex;
    }

    /** Tells when that operation was asked for. */
    public void askedAt(long time) {
        wallMilliseconds = time;
    }

    /** The caller of the operation that is executed. */
    public Caller caller() {
        return caller;
    }

    /** Sets the caller of the next operation. */
    public void calledBy(Caller next) {
        caller = next;
    }

    /** Takes rows; all that it gets until the end of the turn is stored together. */
    public WriteBatch batch() {
        return batch;
    }

    /** Keys changed: watchers will hear of it. */
    public void changed(RevisionChanges revision) {
        changes.add(revision);
    }

    /** Begins anew. */
    public void clear() {
        batch.clear();
        changes = new ArrayList<>();
    }

    /** The changes of keys in the order of their revisions. */
    public List<RevisionChanges> changes() {
        return changes;
    }
}
