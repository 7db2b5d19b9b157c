package io.kvorum.engine.export;

import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.util.ArrayList;
import java.util.List;

/**
 * The most recent applied entries. Followers retain them too, so that a new leader can continue without a gap. When the history exceeds
 * its limit, it drops the oldest entries. Apply lane.
 */
final class ExportHistory {
    private final long bytesMax;
    private final List<RetainedEntry> entries = new ArrayList<>();

    /** The position before the first retained entry. */
    private ExportPosition start;

    private long bytes;

    ExportHistory(ExportPosition start, long bytesMax) {
        this.start = start;
        this.bytesMax = bytesMax;
    }

    /** The position after the last applied entry. */
    ExportPosition end() {
        return entries.isEmpty() ? start : entries.get(entries.size() - 1).position();
    }

    long bytes() {
        return bytes;
    }

    /** Appends the next entry, and returns its size. */
    long append(ExportPosition position, CommittedEntry entry, RevisionChanges changes, long nanoseconds) {
        // Without the cap, one entry that deletes many keys would overflow the history and cause a gap, at the moment
        // when a backup matters most.
        long counted = Math.min(RetainedEntry.estimateBytes(entry, changes), bytesMax / 4);
        entries.add(new RetainedEntry(position, entry, changes, counted, nanoseconds));
        bytes += counted;
        if (bytes > bytesMax) {
            // Dropping entries moves all the others, so an eighth is dropped at once.
            int count = 0;
            for (long left = bytes; left > bytesMax - bytesMax / 8; count++) {
                left -= entries.get(count).bytes();
            }
            release(start.index() + count);
        }
        return counted;
    }

    /** Drops the entries up to {@code index}, which is not after the end. */
    void release(long index) {
        if (index > start.index()) {
            List<RetainedEntry> dropped = entries.subList(0, offset(index));
            start = dropped.get(dropped.size() - 1).position();
            for (RetainedEntry entry : dropped) {
                bytes -= entry.bytes();
            }
            dropped.clear();
        }
    }

    /** Drops all entries, because a snapshot has replaced the state. */
    void reset(ExportPosition position) {
        entries.clear();
        bytes = 0;
        start = position;
    }

    /** Whether the position is in this history, and all entries after it are retained. */
    boolean contains(ExportPosition position) {
        if (position.index() <= start.index() || position.index() > end().index()) {
            return position.equals(start);
        }
        return position.equals(entries.get(offset(position.index()) - 1).position());
    }

    /** Whether the position could belong to the entries that were dropped. */
    boolean mayHaveDropped(ExportPosition position) {
        return position.index() < start.index()
                && position.term() <= start.term()
                && position.revision() <= start.revision()
                && position.wallMilliseconds() <= start.wallMilliseconds();
    }

    /** A view of the entries after a position that the history contains; valid until the history changes. */
    List<RetainedEntry> after(ExportPosition position) {
        return entries.subList(offset(position.index()), entries.size());
    }

    private int offset(long index) {
        return Math.toIntExact(index - start.index());
    }
}
