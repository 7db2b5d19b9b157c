package io.kvorum.engine.hold;

import io.kvorum.engine.admission.SpaceCheck;
import io.kvorum.engine.hold.Holds.Holder;
import io.kvorum.engine.hold.Holds.Resource;
import io.kvorum.engine.progress.StateMemory;
import io.kvorum.state.mvcc.MvccStore;
import java.util.Optional;

/**
 * The delay of one removal of compacted history. Only reading that history would tell its size, so the watchers are charged with the
 * margin, and with all that the store has grown while they delayed the removal. One thread at a time.
 */
public final class HistoryHold {
    private final Holds holds;
    private final MvccStore store;
    private final SpaceCheck space;
    private final StateMemory memory;
    private long lowestStoredBytes = Long.MAX_VALUE;
    private long lowestHeapBytes = Long.MAX_VALUE;
    private boolean delayed;

    /** The last compaction revision that was found to remove nothing. */
    private long uselessRevision = -1;

    HistoryHold(Holds holds, MvccStore store, SpaceCheck space, StateMemory memory) {
        this.holds = holds;
        this.store = store;
        this.space = space;
        this.memory = memory;
    }

    /** Whether the removal may wait a little longer. Called periodically while watchers need the history, until it returns false. */
    public boolean extend() {
        long stored = space.usedBytes();
        long heap = memory.bytes();
        lowestStoredBytes = Math.min(lowestStoredBytes, stored);
        lowestHeapBytes = Math.min(lowestHeapBytes, heap);
        Optional<String> shortage = shortage(Resource.QUOTA, stored - lowestStoredBytes)
                .or(() -> shortage(Resource.DISK, stored - lowestStoredBytes))
                .or(() -> shortage(Resource.MEMORY, heap - lowestHeapBytes));
        // Later compactions wait behind the delayed one, so the latest decides what can be freed.
        long revision = store.compactRevision();
        if (shortage.isPresent()
                && (revision == uselessRevision || !store.memory().hasObsolete(revision))) {
            uselessRevision = revision;
            space.suspendQuotaUntilRemoved(-1);
            return true;
        }
        delayed |= shortage.isEmpty();
        if (delayed) {
            space.suspendQuotaUntilRemoved(revision);
        }
        shortage.ifPresent(reason -> holds.report(Holder.WATCHER, reason));
        return shortage.isEmpty();
    }

    private Optional<String> shortage(Resource resource, long grownBytes) {
        return holds.shortage(resource, holds.margin(resource) + grownBytes);
    }
}
