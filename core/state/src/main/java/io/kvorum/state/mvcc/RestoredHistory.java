package io.kvorum.state.mvcc;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Rows;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.RowSource;
import io.kvorum.state.mvcc.index.KeyIndex;
import io.kvorum.state.mvcc.key.ClientKey;
import io.kvorum.state.mvcc.row.RevisionBytes;
import io.kvorum.state.mvcc.row.RowReader;
import io.kvorum.state.schema.EngineRows;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/**
 * What is derived from all stored rows (R105, R136), built beside the present state: {@link MvccStore#restore} takes it over
 * in no time. One thread.
 */
public final class RestoredHistory {
    private final KeyIndex index;
    private final CheckpointSchedule checkpoints = new CheckpointSchedule();
    private final Map<ClientKey, Long> leases = new LinkedHashMap<>();
    private long newest;

    /** Begins with no rows. */
    public RestoredHistory() {
        this(new KeyIndex(), 0);
    }

    /** @param newest the index has all rows up to this revision */
    RestoredHistory(KeyIndex index, long newest) {
        this.index = index;
        this.newest = newest;
    }

    /** Of all rows in a storage; reads only those that the checkpoint lacks. Blocks for the disk. */
    public static RestoredHistory of(RowSource storage, Optional<CheckpointFiles> checkpoint) {
        RestoredHistory history =
                checkpoint.map(files -> CheckpointReader.read(files, storage)).orElseGet(RestoredHistory::new);
        KeyRange later =
                history.newest == 0 ? KeyRange.ALL : new KeyRange(RevisionBytes.of(history.newest + 1, 0), null);
        try (RowCursor rows = storage.scan(EngineRows.KEYS, later, false, Integer.MAX_VALUE)) {
            while (rows.next()) {
                history.add(rows.key(), rows.value());
            }
        }
        return history;
    }

    /** Takes note of a row of {@link EngineRows#KEYS}. */
    public void add(Bytes revision, Bytes value) {
        ByteString row = RowReader.view(value);
        byte[] key = Rows.key(row).toByteArray();
        long main = RevisionBytes.main(revision);
        long lease = Rows.lease(row);
        index.restore(key, main, RevisionBytes.sub(revision), Rows.createRevision(row), Rows.version(row));
        if (lease != 0) {
            leases.put(new ClientKey(ByteString.copyFrom(key)), lease);
        } else if (!leases.isEmpty()) {
            leases.remove(new ClientKey(Rows.key(row)));
        }
        newest = Math.max(newest, main);
        checkpoints.noteRow(value.length());
    }

    CheckpointSchedule checkpoints() {
        return checkpoints;
    }

    KeyIndex index() {
        return index;
    }

    /** The lease of each key that has one. */
    Map<ClientKey, Long> leases() {
        return leases;
    }

    /** The newest revision that has a row; 0 if there is none. */
    long newest() {
        return newest;
    }
}
