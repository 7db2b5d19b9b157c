package io.kvorum.utl.source;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageLimits;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.StorageStats;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.backup.EntryCursor;
import io.kvorum.state.backup.RestoredState;
import io.kvorum.state.schema.EngineRows;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A read-only storage backed by a snapshot file. Each scan reads the history from its beginning, and never keeps it in memory; the other
 * keyspaces are small and are kept in memory.
 */
final class ImageStorage implements StorageBackend {
    private final RestoredState rows;
    private final Map<Keyspace, TreeMap<Bytes, Bytes>> smallKeyspaces = new HashMap<>();

    ImageStorage(RestoredState rows) {
        this.rows = rows;
        SortedRows others = rows.rowsWithoutKeys();
        while (others.next()) {
            smallKeyspaces
                    .computeIfAbsent(others.keyspace(), first -> new TreeMap<>())
                    .put(others.key(), others.value());
        }
    }

    @Override
    public @Nullable Bytes get(Keyspace keyspace, Bytes key) {
        if (!keyspace.equals(EngineRows.KEYS)) {
            return smallKeyspaces.getOrDefault(keyspace, new TreeMap<>()).get(key);
        }
        try (RowCursor row = scan(keyspace, new KeyRange(key, null), false, 1)) {
            return row.next() && row.key().equals(key) ? row.value() : null;
        }
    }

    @Override
    public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
        if (keyspace.equals(EngineRows.KEYS)) {
            if (descending) {
                throw readOnly();
            }
            return new History(rows.rows(), range, limit);
        }
        TreeMap<Bytes, Bytes> all = smallKeyspaces.getOrDefault(keyspace, new TreeMap<>());
        return new EntryCursor((descending ? all.descendingMap() : all)
                .entrySet().stream()
                        .filter(row -> range.contains(row.getKey()))
                        .limit(Math.max(0, limit))
                        .iterator());
    }

    @Override
    public StorageSnapshot snapshot() {
        ImageStorage self = this;
        return new StorageSnapshot() {
            @Override
            public @Nullable Bytes get(Keyspace keyspace, Bytes key) {
                return self.get(keyspace, key);
            }

            @Override
            public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
                return self.scan(keyspace, range, descending, limit);
            }

            @Override
            public long approximateBytes() {
                return 0;
            }

            @Override
            public void close() {}
        };
    }

    @Override
    public StorageStats stats() {
        return new StorageStats(0, 0, 0);
    }

    @Override
    public StorageLimits limits() {
        return new StorageLimits(Long.MAX_VALUE, true);
    }

    private static UnsupportedOperationException readOnly() {
        return new UnsupportedOperationException("a snapshot file is read from its beginning on, and does not change");
    }

    @Override
    public void apply(WriteBatch batch) {
        throw readOnly();
    }

    @Override
    public CompletionStage<Void> flush() {
        throw readOnly();
    }

    @Override
    public LoadedRows load(SortedRows sorted) {
        throw readOnly();
    }

    @Override
    public CompletionStage<Void> defragment() {
        throw readOnly();
    }

    @Override
    public void close() {}

    /** A cursor over a range of the history. */
    private static final class History implements RowCursor {
        private final SortedRows all;
        private final KeyRange range;
        private int left;

        History(SortedRows all, KeyRange range, int limit) {
            this.all = all;
            this.range = range;
            this.left = limit;
        }

        @Override
        public boolean next() {
            while (left > 0 && all.next() && all.keyspace().equals(EngineRows.KEYS)) {
                if (range.contains(all.key())) {
                    left--;
                    return true;
                }
                if (all.key().compareTo(range.from()) > 0) {
                    break;
                }
            }
            left = 0;
            return false;
        }

        @Override
        public Bytes key() {
            return all.key();
        }

        @Override
        public Bytes value() {
            return all.value();
        }

        @Override
        public void close() {}
    }
}
