package io.kvorum.state.mvcc;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.state.mvcc.key.Change;
import io.kvorum.state.mvcc.key.ChangeRun;
import java.util.AbstractList;
import java.util.List;
import java.util.Objects;

/**
 * The changes of a large revision, read from the storage a run at a time. A row never changes, so the list stays readable until a
 * compaction has removed its rows, and then throws COMPACTED. Any thread, once the revision is published; may block for the disk.
 */
final class StoredChanges extends AbstractList<Change> {
    private final HistoryReader history;
    private final long revision;
    private final int size;
    private volatile ChangeRun current = new ChangeRun(0, List.of());

    StoredChanges(HistoryReader history, long revision, int size) {
        this.history = history;
        this.revision = revision;
        this.size = size;
    }

    @Override
    public Change get(int index) {
        Objects.checkIndex(index, size());
        ChangeRun run = current;
        if (index < run.first() || index >= run.end()) {
            run = history.storedRun(revision, index);
            if (run.first() != index || run.changes().isEmpty()) {
                throw new KvorumException(ErrorCode.COMPACTED);
            }
            current = run;
        }
        return run.changes().get(index - run.first());
    }

    @Override
    public int size() {
        return size;
    }
}
