package io.kvorum.storage.rocksdb;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageSnapshot;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.Snapshot;

/** A point-in-time view of the rows. RocksDB retains overwritten and deleted rows until the snapshot is closed. */
final class StoreSnapshot implements StorageSnapshot, StoreUser {
    private final Store store;
    private final RocksDB database;
    private final Snapshot snapshot;
    private final ReadOptions reading;
    private final long bytes;
    private volatile boolean freed;

    /** To be called between {@link Store#enter} and {@link Store#leave}. */
    StoreSnapshot(Store store, RocksDB database) {
        this.store = store;
        this.database = database;
        this.snapshot = database.getSnapshot();
        this.reading = new ReadOptions().setSnapshot(snapshot);
        this.bytes = store.sizes().inUse() + store.unflushedBytes();
        store.add(this);
    }

    private void require() {
        store.require();
        if (freed) {
            store.leave();
            throw new IllegalStateException("the snapshot is closed");
        }
    }

    @Override
    public @Nullable Bytes get(Keyspace keyspace, Bytes key) {
        require();
        try {
            return store.get(keyspace, key, reading);
        } finally {
            store.leave();
        }
    }

    @Override
    public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
        require();
        try {
            return store.scan(keyspace, range, descending, limit, new StoreCursor.Reading(snapshot, true));
        } finally {
            store.leave();
        }
    }

    @Override
    public long approximateBytes() {
        return bytes;
    }

    @Override
    public void free() {
        freed = true;
        reading.close();
        database.releaseSnapshot(snapshot);
    }

    @Override
    public void close() {
        store.end(this);
    }
}
