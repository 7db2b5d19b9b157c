package io.kvorum.storage.rocksdb;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.Slice;
import org.rocksdb.Snapshot;

/** Iterates over the rows that existed when it was opened. Not thread-safe. */
final class StoreCursor implements RowCursor, StoreUser {
    /**
     * The read options of a cursor.
     *
     * @param snapshot null for the newest rows
     * @param fillsCache whether the blocks that it reads are added to the block cache
     */
    record Reading(@Nullable Snapshot snapshot, boolean fillsCache) {
        static final Reading NEWEST = new Reading(null, true);
    }

    private final Store store;
    private final Column column;
    private final boolean descending;
    private final List<AutoCloseable> owned = new ArrayList<>();
    private final RocksIterator rows;
    private int left;
    private boolean begun;
    private @Nullable Bytes key;
    private @Nullable Bytes value;

    /** To be called between {@link Store#enter} and {@link Store#leave}. */
    StoreCursor(
            Store store,
            RocksDB database,
            Column column,
            KeyRange range,
            boolean descending,
            int limit,
            Reading reading) {
        this.store = store;
        this.column = column;
        this.descending = descending;
        this.left = isEmpty(range) ? 0 : limit;
        ReadOptions options = own(new ReadOptions()).setFillCache(reading.fillsCache());
        if (reading.snapshot() != null) {
            options.setSnapshot(reading.snapshot());
        }
        if (!range.from().isEmpty()) {
            options.setIterateLowerBound(own(new Slice(Store.exact(range.from()))));
        }
        if (range.to() != null) {
            options.setIterateUpperBound(own(new Slice(Store.exact(range.to()))));
        }
        this.rows = own(database.newIterator(column.handle(), options));
        store.add(this);
    }

    private static boolean isEmpty(KeyRange range) {
        return range.to() != null && range.from().compareTo(range.to()) >= 0;
    }

    private <T extends AutoCloseable> T own(T one) {
        owned.add(one);
        return one;
    }

    @Override
    public boolean next() {
        store.require();
        try {
            if (left <= 0) {
                return false;
            }
            move();
            if (!rows.isValid()) {
                rows.status();
                left = 0;
                return false;
            }
            left--;
            key = Bytes.wrap(rows.key());
            value = Bytes.wrap(rows.value());
            return true;
        } catch (RocksDBException failed) {
            throw store.health()
                    .fail("cannot read rows of keyspace " + column.keyspace().name() + " after " + key, failed);
        } finally {
            store.leave();
        }
    }

    private void move() {
        if (!begun) {
            begun = true;
            if (descending) {
                rows.seekToLast();
            } else {
                rows.seekToFirst();
            }
        } else if (descending) {
            rows.prev();
        } else {
            rows.next();
        }
    }

    @Override
    public Bytes key() {
        return present(key);
    }

    @Override
    public Bytes value() {
        return present(value);
    }

    private static Bytes present(@Nullable Bytes part) {
        if (part == null) {
            throw new IllegalStateException("the cursor has no current row: call next() first");
        }
        return part;
    }

    @Override
    public void free() {
        Natives.closeInReverse(owned);
    }

    @Override
    public void close() {
        store.end(this);
    }
}
