package io.kvorum.state.deferred;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.WriteBatch;
import java.util.NavigableMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.TreePMap;

/** The net effect of some batches, which takes precedence over the backend's rows. Immutable, so a snapshot is a reference to it. */
final class Overlay {
    static final Overlay EMPTY = new Overlay(HashTreePMap.empty());

    /** Estimated heap of a row, besides its key and value. */
    private static final int ROW_BYTES = 160;

    private final PMap<Keyspace, TreePMap<Bytes, Row>> keyspaces;

    /**
     * @param value null for a deletion
     * @param batch the last one that changed the row
     */
    record Row(@Nullable Bytes value, WriteBatch batch) {}

    private Overlay(PMap<Keyspace, TreePMap<Bytes, Row>> keyspaces) {
        this.keyspaces = keyspaces;
    }

    /** Estimated heap of a batch that is part of an overlay. */
    static long heapBytes(WriteBatch batch) {
        return batch.bytes() + (long) ROW_BYTES * batch.size();
    }

    /** A batch that can be kept, whereas the writer reuses its own. */
    static WriteBatch copyOf(WriteBatch batch) {
        WriteBatch copy = new WriteBatch();
        for (int i = 0; i < batch.size(); i++) {
            if (batch.value(i) == null) {
                copy.delete(batch.keyspace(i), batch.key(i));
            } else {
                copy.put(batch.keyspace(i), batch.key(i), batch.value(i));
            }
        }
        return copy;
    }

    boolean isEmpty() {
        return keyspaces.isEmpty();
    }

    /** @param batch must not change afterwards */
    Overlay with(WriteBatch batch) {
        PMap<Keyspace, TreePMap<Bytes, Row>> changed = keyspaces;
        for (int i = 0; i < batch.size(); i++) {
            TreePMap<Bytes, Row> rows = changed.getOrDefault(batch.keyspace(i), TreePMap.empty());
            changed = changed.plus(batch.keyspace(i), rows.plus(batch.key(i), new Row(batch.value(i), batch)));
        }
        return new Overlay(changed);
    }

    /** Drops the rows of the oldest batch, except those that a later batch has changed again. */
    Overlay without(WriteBatch batch) {
        PMap<Keyspace, TreePMap<Bytes, Row>> changed = keyspaces;
        for (int i = 0; i < batch.size(); i++) {
            TreePMap<Bytes, Row> rows = changed.getOrDefault(batch.keyspace(i), TreePMap.empty());
            Row row = rows.get(batch.key(i));
            if (row != null && row.batch() == batch) {
                rows = rows.minus(batch.key(i));
                changed = rows.isEmpty() ? changed.minus(batch.keyspace(i)) : changed.plus(batch.keyspace(i), rows);
            }
        }
        return new Overlay(changed);
    }

    /** Returns null if no batch has changed the row. */
    @Nullable
    Row find(Keyspace keyspace, Bytes key) {
        TreePMap<Bytes, Row> rows = isEmpty() ? null : keyspaces.get(keyspace);
        return rows == null ? null : rows.get(key);
    }

    /** @param stored opens the same scan in the backend, with the given limit */
    RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit, IntFunction<RowCursor> stored) {
        TreePMap<Bytes, Row> all = keyspaces.get(keyspace);
        if (all == null || range.to() != null && range.from().compareTo(range.to()) >= 0) {
            return stored.apply(limit);
        }
        NavigableMap<Bytes, Row> rows = range.to() == null
                ? all.tailMap(range.from(), true)
                : all.subMap(range.from(), true, range.to(), false);
        // Each of these rows can hide one of the backend's.
        RowCursor cursor = stored.apply((int) Math.min(Integer.MAX_VALUE, (long) limit + rows.size()));
        return new MergingCursor(
                (descending ? rows.descendingMap() : rows).entrySet().iterator(), cursor, descending, limit);
    }
}
