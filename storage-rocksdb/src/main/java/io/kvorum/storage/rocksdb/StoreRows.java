package io.kvorum.storage.rocksdb;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.SortedRows;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All rows of some keyspaces, read without filling the block cache. One thread. */
final class StoreRows implements SortedRows, AutoCloseable {
    private final Store store;
    private final List<Keyspace> keyspaces;
    private int index;
    private @Nullable RowCursor cursor;

    StoreRows(Store store, List<Keyspace> keyspaces) {
        this.store = store;
        this.keyspaces = keyspaces;
    }

    @Override
    public boolean next() {
        for (; index < keyspaces.size(); index++) {
            if (cursor().next()) {
                return true;
            }
            close();
        }
        return false;
    }

    private RowCursor cursor() {
        if (cursor == null) {
            store.require();
            try {
                cursor = store.scan(
                        keyspace(), KeyRange.ALL, false, Integer.MAX_VALUE, new StoreCursor.Reading(null, false));
            } finally {
                store.leave();
            }
        }
        return cursor;
    }

    @Override
    public Keyspace keyspace() {
        return keyspaces.get(index);
    }

    @Override
    public Bytes key() {
        return cursor().key();
    }

    @Override
    public Bytes value() {
        return cursor().value();
    }

    @Override
    public void close() {
        if (cursor != null) {
            cursor.close();
            cursor = null;
        }
    }
}
