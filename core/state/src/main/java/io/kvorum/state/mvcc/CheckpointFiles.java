package io.kvorum.state.mvcc;

import java.io.IOException;

/**
 * Where a member keeps its checkpoints of the key index.
 *
 * @param full has the whole index
 * @param differential has what changed between that one and a later moment
 */
public record CheckpointFiles(CheckpointFile full, CheckpointFile differential) {
    /** Empty ones on the heap, for simulated members. */
    public static CheckpointFiles inMemory() {
        return new CheckpointFiles(new MemoryCheckpoint(), new MemoryCheckpoint());
    }

    /** Removes both checkpoints. */
    public void delete() throws IOException {
        full.delete();
        differential.delete();
    }

    /** Removes what an attempt has left that failed or was interrupted. */
    public void deleteDrafts() throws IOException {
        full.deleteDraft();
        differential.deleteDraft();
    }
}
