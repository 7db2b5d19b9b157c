package io.kvorum.state.mvcc;

import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the next {@link IndexCheckpoint} is worth writing, and whether a differential one will do. Apply lane.
 *
 * <p>In all methods, {@code changedShare} is how much of the last full checkpoint is out of date, from 0 to 1.
 */
final class CheckpointSchedule {
    /** Adding a row to the index takes a start about as long as reading this many bytes. */
    private static final int ROW_BYTES = 256;

    /** Large rows are quick to read for their size, so each pays for no more than this many bytes of a checkpoint. */
    private static final int COST_BYTES_PER_ROW = 1_024;

    /** That postpones a checkpoint to at most this many intervals: 1 GiB by default, which a start reads in a few seconds. */
    private static final int INTERVALS_MAX = 16;

    /** What a start would have to read beside the checkpoint. */
    private long replayBytes;

    private long replayRows;

    /** Size of the last full checkpoint, or of what was written of it; 0 if there is none. */
    private long fullBytes;

    /** That checkpoint; null unless the last attempt of either kind has succeeded. */
    private @Nullable CheckpointId base;

    /** Size of the last differential checkpoint after it. */
    private long differentialBytes;

    /** Size of all those together. */
    private long spentBytes;

    private long compacted;
    private boolean writing;

    void noteRow(int bytes) {
        replayBytes += ROW_BYTES + bytes;
        replayRows++;
    }

    /**
     * A start has read checkpoints, the last of which was written after the compaction at {@code compactRevision}.
     *
     * @param differential its size; 0 if there is none
     */
    void noteRead(CheckpointId full, long differential, long compactRevision) {
        endFull(full.bytes());
        endDifferential(differential);
        noteCommitted(full);
        compacted = compactRevision;
    }

    /** Goes on with the counts of other rows. A checkpoint under way must still end. */
    void takeOver(CheckpointSchedule other) {
        replayBytes = other.replayBytes;
        replayRows = other.replayRows;
        fullBytes = other.fullBytes;
        base = other.base;
        differentialBytes = other.differentialBytes;
        spentBytes = other.spentBytes;
        compacted = other.compacted;
    }

    /**
     * The interval grows with what there is to write, so that a put pays the same for it in a store of any size. Each compaction is followed
     * by one: the next compaction usually names a revision of about this time, and would make an older checkpoint useless.
     */
    boolean isDue(long intervalBytes, long compactRevision, double changedShare) {
        long cost = Math.min(fullBytes, 2 * nextDifferentialBytes(changedShare));
        boolean enoughRows = replayRows * COST_BYTES_PER_ROW >= cost || replayBytes / INTERVALS_MAX >= intervalBytes;
        boolean enoughWrites = enoughRows && replayBytes >= Math.max(intervalBytes, cost);
        return !writing && (enoughWrites || (fullBytes > 0 && compactRevision != compacted));
    }

    /**
     * The checkpoint that the next one builds on; empty if that must be a full one. Each differential checkpoint repeats those before it, so
     * they end when together they have cost half a full one.
     */
    Optional<CheckpointId> nextBase(double changedShare) {
        return Optional.ofNullable(spentBytes + nextDifferentialBytes(changedShare) < fullBytes / 2 ? base : null);
    }

    private long nextDifferentialBytes(double changedShare) {
        return base == null ? fullBytes : Math.max(differentialBytes, (long) (changedShare * fullBytes));
    }

    /** An attempt that fails counts too, so that a full disk is not tried after each put. */
    void begin(long compactRevision) {
        writing = true;
        replayBytes = 0;
        replayRows = 0;
        base = null;
        compacted = compactRevision;
    }

    void endFull(long bytes) {
        writing = false;
        fullBytes = bytes;
        differentialBytes = 0;
        spentBytes = 0;
    }

    void endDifferential(long bytes) {
        writing = false;
        differentialBytes = bytes;
        spentBytes += bytes;
    }

    /** The last attempt has succeeded; {@code full} is the checkpoint that it wrote or built on. */
    void noteCommitted(CheckpointId full) {
        base = full;
    }

    boolean isWriting() {
        return writing;
    }
}
