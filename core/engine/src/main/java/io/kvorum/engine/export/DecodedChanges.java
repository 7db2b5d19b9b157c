package io.kvorum.engine.export;

import io.kvorum.api.error.KvorumException;
import io.kvorum.spi.export.KeyChange;
import io.kvorum.spi.export.StoredKeyChanges;
import io.kvorum.state.mvcc.key.Change;
import io.kvorum.state.mvcc.key.RevisionChanges;

/** Decodes the changes of a revision one at a time. */
final class DecodedChanges extends StoredKeyChanges {
    private final RevisionChanges revision;
    private final Runnable onCompacted;

    /** @param onCompacted runs if a change is needed that is no longer in the history */
    DecodedChanges(RevisionChanges revision, Runnable onCompacted) {
        this.revision = revision;
        this.onCompacted = onCompacted;
    }

    @Override
    public KeyChange get(int index) {
        try {
            Change change = revision.changes().get(index);
            return RetainedEntry.keyChange(change.key(), change.row(), revision.revision());
        } catch (KvorumException compacted) {
            onCompacted.run();
            throw compacted;
        }
    }

    @Override
    public int size() {
        return revision.changes().size();
    }
}
