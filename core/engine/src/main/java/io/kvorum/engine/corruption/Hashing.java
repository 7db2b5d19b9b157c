package io.kvorum.engine.corruption;

import io.kvorum.engine.maintenance.HashMeters;
import io.kvorum.engine.read.ReadLanes;
import io.kvorum.state.mvcc.KeyHash;
import io.kvorum.state.mvcc.MvccStore;
import java.util.List;

/** The hashes of this member's history, and where they are computed. Any thread. */
public record Hashing(MvccStore store, ReadLanes lanes, HashMeters meters) {
    /** Runs a task that computes hashes; false if there is too much to do. */
    boolean offer(Runnable task) {
        return lanes.offerScan(task);
    }

    /**
     * Blocks for the disk.
     *
     * @param revision 0 for the newest one
     * @throws io.kvorum.api.error.KvorumException FUTURE_REVISION or COMPACTED
     */
    KeyHash hash(long revision) {
        return meters.ofRevisions(() -> store.hash(revision));
    }

    long newestRevision() {
        return store.publishedRevision();
    }

    /** What compactions have hashed, the newest first (R314). */
    List<KeyHash> ofCompactions() {
        return store.compactionHashes();
    }
}
