package io.kvorum.state;

import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.state.cluster.ClusterState;
import io.kvorum.state.mvcc.row.SpilledRows;
import io.kvorum.state.part.Replacement;
import io.kvorum.state.schema.AppliedRow;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.state.schema.RowKind;
import io.kvorum.state.schema.Schema;
import io.kvorum.state.snapshot.DamagedSnapshotException;

/** Interprets the rows of a storage image, which the storage may freeze after any batch. Any thread; blocks on disk I/O. */
public final class ImageRows {
    private ImageRows() {}

    /**
     * The last entry that was applied to the rows, and the members after it.
     *
     * @throws StorageException if the rows are not the state after any entry
     */
    public static AppliedState applied(StorageSnapshot rows) {
        if (SpilledRows.areIn(rows)) {
            throw new StorageException("the storage image was created in the middle of a large deletion", null);
        }
        ClusterState cluster = new ClusterState();
        Replacement stored = cluster.beginReplacement();
        try (RowCursor cursor = rows.scan(ClusterState.KEYSPACE, KeyRange.ALL, false, Integer.MAX_VALUE)) {
            while (cursor.next()) {
                stored.add(ClusterState.KEYSPACE, cursor.key(), cursor.value());
            }
        }
        stored.takeOver();
        AppliedRow applied = AppliedRow.decode(rows.get(EngineRows.FACTS, EngineRows.APPLIED));
        return new AppliedState(applied.index(), applied.term(), cluster.membership());
    }

    /** Reads all rows, and fails unless this release knows their kinds and they are the state after entry {@code index}. */
    static void verify(SortedRows rows, Schema schema, long index) {
        long found = 0;
        while (rows.next()) {
            RowKind kind = schema.kindOf(rows.keyspace(), rows.key());
            if (kind.keyspace().equals(EngineRows.FACTS) && rows.key().equals(EngineRows.APPLIED)) {
                found = AppliedRow.decode(rows.value()).index();
            }
        }
        if (found != index) {
            throw new DamagedSnapshotException(
                    "the storage image is at entry " + found + ", but entry " + index + " was announced");
        }
    }
}
