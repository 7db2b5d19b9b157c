package io.kvorum.engine.export;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Rows;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.ExportedEntry;
import io.kvorum.spi.export.KeyChange;
import io.kvorum.state.command.Command;
import io.kvorum.state.mvcc.key.Change;
import io.kvorum.state.mvcc.key.RevisionChanges;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An applied entry in the history. It shares its bytes with the log and the storage, and is decoded only on an exporter's lane.
 *
 * @param bytes how much it counts towards the limits of the history and of a batch
 * @param appliedNanoseconds when this member applied it
 */
record RetainedEntry(
        ExportPosition position, CommittedEntry entry, RevisionChanges changes, long bytes, long appliedNanoseconds) {
    private static final int ENTRY_OVERHEAD_BYTES = 192;
    private static final int CHANGE_OVERHEAD_BYTES = 112;

    /** Of a large revision, only the part that was read last is in memory. */
    private static final int LARGE_REVISION_BYTES = 512 << 10;

    /** Estimates the memory that an entry and its changes occupy. */
    static long estimateBytes(CommittedEntry entry, RevisionChanges changes) {
        long bytes = ENTRY_OVERHEAD_BYTES;
        if (entry instanceof CommittedEntry.Command command) {
            bytes += command.payload().length();
        }
        if (changes.large()) {
            return bytes + LARGE_REVISION_BYTES;
        }
        for (Change change : changes.changes()) {
            bytes += CHANGE_OVERHEAD_BYTES
                    + change.key().size()
                    + (change.isDeletion() ? 0 : change.row().size());
        }
        return bytes;
    }

    /** @param onCompacted runs if the exporter reads changes that are no longer in the history */
    ExportedEntry decode(Runnable onCompacted) {
        Command command = entry instanceof CommittedEntry.Command raw ? Command.decode(raw.payload()) : null;
        List<KeyChange> decoded = new DecodedChanges(changes, onCompacted);
        return new ExportedEntry(
                position,
                entry,
                command == null ? "" : command.caller().user(),
                changes.large() ? decoded : List.copyOf(decoded));
    }

    /** Decodes a key's row, which is null for a deletion. */
    static KeyChange keyChange(ByteString key, @Nullable ByteString row, long revision) {
        Bytes name = Bytes.wrap(key.toByteArray());
        return row == null
                ? new KeyChange(name, Bytes.EMPTY, revision, 0, 0, 0)
                : new KeyChange(
                        name,
                        Bytes.wrap(Rows.value(row).toByteArray()),
                        revision,
                        Rows.createRevision(row),
                        Rows.version(row),
                        Rows.lease(row));
    }
}
