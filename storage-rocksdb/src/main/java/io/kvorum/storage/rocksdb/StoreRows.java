package io.kvorum.storage.rocksdb;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.RowSource;
import org.jspecify.annotations.Nullable;

/** The rows of a store that is not in use yet. Scans do not fill the block cache. */
record StoreRows(Store store) implements RowSource {
    @Override
    public @Nullable Bytes get(Keyspace keyspace, Bytes key) {
        store.require();
        try {
            return store.get(keyspace, key, store.reading());
        } finally {
            store.leave();
        }
    }

    @Override
    public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
        store.require();
        try {
            return store.scan(keyspace, range, descending, limit, new StoreCursor.Reading(null, false));
        } finally {
            store.leave();
        }
    }
}
