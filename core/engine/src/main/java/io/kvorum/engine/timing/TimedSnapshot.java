package io.kvorum.engine.timing;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageSnapshot;
import org.jspecify.annotations.Nullable;

/** Measures the calls to a snapshot of a storage. */
record TimedSnapshot(StorageSnapshot snapshot, StorageMeters meters) implements StorageSnapshot {
    @Override
    public @Nullable Bytes get(Keyspace keyspace, Bytes key) {
        return TimedStorage.get(snapshot, keyspace, key, meters.snapshotGet);
    }

    @Override
    public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
        return meters.snapshotScans.open(() -> snapshot.scan(keyspace, range, descending, limit));
    }

    @Override
    public long approximateBytes() {
        return snapshot.approximateBytes();
    }

    @Override
    public void close() {
        meters.snapshotClose.run(snapshot::close);
    }
}
