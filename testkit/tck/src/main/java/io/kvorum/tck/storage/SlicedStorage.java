package io.kvorum.tck.storage;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.RowVisitor;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.StorageImages;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.tck.Slices;
import java.util.List;
import java.util.Optional;

/** Hands every key, value and bound to the backend under test as {@link Slices} (STO-11). */
final class SlicedStorage extends StorageDecorator {
    SlicedStorage(StorageBackend backend) {
        super(backend);
    }

    @Override
    public void apply(WriteBatch batch) {
        WriteBatch sliced = new WriteBatch();
        for (int i = 0; i < batch.size(); i++) {
            if (batch.value(i) == null) {
                sliced.delete(batch.keyspace(i), Slices.of(batch.key(i)));
            } else {
                sliced.put(batch.keyspace(i), Slices.of(batch.key(i)), Slices.of(batch.value(i)));
            }
        }
        backend.apply(sliced);
        sliced.clear(); // the caller may reuse a batch
    }

    @Override
    public Bytes get(Keyspace keyspace, Bytes key) {
        return backend.get(keyspace, Slices.of(key));
    }

    @Override
    public void getAll(Keyspace keyspace, List<Bytes> keys, RowVisitor visitor) {
        backend.getAll(keyspace, keys.stream().map(Slices::of).toList(), visitor);
    }

    @Override
    public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
        return backend.scan(keyspace, sliced(range), descending, limit);
    }

    private static KeyRange sliced(KeyRange range) {
        return new KeyRange(Slices.of(range.from()), Slices.of(range.to()));
    }

    @Override
    public StorageSnapshot snapshot() {
        return new SlicedSnapshot(backend.snapshot());
    }

    @Override
    public LoadedRows load(SortedRows rows) {
        return backend.load(new SlicedRows(rows));
    }

    @Override
    public void replaceAll(SortedRows rows) {
        backend.replaceAll(new SlicedRows(rows));
    }

    @Override
    public Optional<StorageImages> images() {
        return backend.images();
    }

    private record SlicedSnapshot(StorageSnapshot snapshot) implements StorageSnapshot {
        @Override
        public Bytes get(Keyspace keyspace, Bytes key) {
            return snapshot.get(keyspace, Slices.of(key));
        }

        @Override
        public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
            return snapshot.scan(keyspace, sliced(range), descending, limit);
        }

        @Override
        public long approximateBytes() {
            return snapshot.approximateBytes();
        }

        @Override
        public void close() {
            snapshot.close();
        }
    }

    private record SlicedRows(SortedRows rows) implements SortedRows {
        @Override
        public boolean next() {
            return rows.next();
        }

        @Override
        public Keyspace keyspace() {
            return rows.keyspace();
        }

        @Override
        public Bytes key() {
            return Slices.of(rows.key());
        }

        @Override
        public Bytes value() {
            return Slices.of(rows.value());
        }
    }
}
