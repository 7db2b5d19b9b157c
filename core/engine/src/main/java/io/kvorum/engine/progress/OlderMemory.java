package io.kvorum.engine.progress;

import io.kvorum.state.ReplicatedState;
import io.kvorum.state.mvcc.index.OlderIndexMemory;
import io.kvorum.state.mvcc.key.Change;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Estimates how much more heap the state needs in one of the {@link OlderPeers}, while there is one. Any thread may read. */
final class OlderMemory {
    private final ReplicatedState state;
    private final AtomicLong growth = new AtomicLong();
    private volatile boolean counted;
    private volatile long indexBytes;

    OlderMemory(ReplicatedState state) {
        this.state = state;
    }

    long extraBytes() {
        return counted ? indexBytes + growth.get() + state.leases().revocationBytes() : 0;
    }

    /** Apply lane. */
    void onApplied(List<RevisionChanges> changes) {
        if (counted) {
            changes.forEach(revision -> growth.addAndGet(growthOf(revision)));
        }
    }

    private static long growthOf(RevisionChanges revision) {
        if (revision.large()) {
            return OlderIndexMemory.DELETED_KEY_BYTES * revision.changes().size();
        }
        long bytes = 0;
        for (Change change : revision.changes()) {
            if (change.isDeletion()) {
                bytes += OlderIndexMemory.DELETED_KEY_BYTES;
            } else if (change.created()) {
                bytes += OlderIndexMemory.reserve(change.key().size(), 1);
            }
        }
        return bytes;
    }

    /**
     * One thread at a time.
     *
     * @param needed whether there is an older member
     * @param due whether the index should be measured again
     */
    void update(boolean needed, boolean due) {
        boolean first = !counted;
        counted = needed;
        if (needed && (first || due)) {
            long grown = growth.get();
            indexBytes = new OlderIndexMemory(state.keys().memory()).extraBytes();
            growth.addAndGet(-grown);
        }
    }
}
