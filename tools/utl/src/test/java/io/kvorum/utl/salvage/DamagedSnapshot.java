package io.kvorum.utl.salvage;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageSnapshot;
import java.util.Iterator;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Rows of one keyspace in memory, some of which cannot be read: a walk ends there as it does in a damaged tree. */
final class DamagedSnapshot implements StorageSnapshot {
    private final TreeMap<Bytes, Bytes> rows = new TreeMap<>();
    private final Set<Bytes> damaged = new TreeSet<>();

    void put(Bytes key, boolean isDamaged) {
        rows.put(key, key);
        if (isDamaged) {
            damaged.add(key);
        }
    }

    @Override
    public @Nullable Bytes get(Keyspace keyspace, Bytes key) {
        requireWhole(key);
        return rows.get(key);
    }

    private void requireWhole(Bytes key) {
        if (damaged.contains(key)) {
            throw new StorageCorruptionException("row " + key, null);
        }
    }

    @Override
    public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
        Iterator<Map.Entry<Bytes, Bytes>> rest =
                rows.tailMap(range.from(), true).entrySet().iterator();
        return new RowCursor() {
            private Map.Entry<Bytes, Bytes> row = Map.entry(Bytes.EMPTY, Bytes.EMPTY);

            @Override
            public boolean next() {
                if (!rest.hasNext()) {
                    return false;
                }
                row = rest.next();
                requireWhole(row.getKey());
                return true;
            }

            @Override
            public Bytes key() {
                return row.getKey();
            }

            @Override
            public Bytes value() {
                return row.getValue();
            }

            @Override
            public void close() {
                // Nothing is held but memory.
            }
        };
    }

    @Override
    public long approximateBytes() {
        return rows.size();
    }

    @Override
    public void close() {
        // Nothing is held but memory.
    }
}
