package io.kvorum.state.mvcc;

/** Decides when the next {@link IndexCheckpoint} is worth writing. Apply lane. */
final class CheckpointSchedule {
    /** Adding a row to the index takes a start about as long as reading this many bytes. */
    private static final int ROW_BYTES = 256;

    /** What a start would have to read beside the checkpoint. */
    private long replayBytes;

    /** Size of the last checkpoint; 0 if there is none. */
    private long checkpointBytes;

    private long compacted;
    private boolean writing;

    void noteRow(int bytes) {
        replayBytes += ROW_BYTES + bytes;
    }

    /** A start has read a checkpoint that was written after the compaction at {@code compactRevision}. */
    void noteCheckpoint(long bytes, long compactRevision) {
        checkpointBytes = bytes;
        compacted = compactRevision;
    }

    /** Goes on with the counts of other rows. A checkpoint under way must still end. */
    void takeOver(CheckpointSchedule other) {
        replayBytes = other.replayBytes;
        noteCheckpoint(other.checkpointBytes, other.compacted);
    }

    /**
     * The interval grows with the checkpoint, so that a put pays the same for it in a store of any size. Each compaction is followed by one:
     * the next compaction usually names a revision of about this time, and would make an older checkpoint useless.
     */
    boolean isDue(long intervalBytes, long compactRevision) {
        return !writing
                && (replayBytes >= Math.max(intervalBytes, checkpointBytes)
                        || (checkpointBytes > 0 && compactRevision != compacted));
    }

    /** An attempt that fails counts too, so that a full disk is not tried after each put. */
    void begin(long compactRevision) {
        writing = true;
        replayBytes = 0;
        compacted = compactRevision;
    }

    void end(long bytes) {
        writing = false;
        checkpointBytes = bytes;
    }

    boolean isWriting() {
        return writing;
    }
}
