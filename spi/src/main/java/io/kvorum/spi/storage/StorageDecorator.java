package io.kvorum.spi.storage;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.Experimental;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;

/**
 * A backend that does what another one does, for those that change or watch some of it. Whatever the port gets later is passed
 * on as well, except {@link #images}.
 */
public class StorageDecorator implements StorageBackend {
    protected final StorageBackend backend;

    public StorageDecorator(StorageBackend backend) {
        this.backend = backend;
    }

    @Override
    public void apply(WriteBatch batch) {
        backend.apply(batch);
    }

    @Override
    public CompletionStage<Void> flush() {
        return backend.flush();
    }

    @Override
    public Bytes get(Keyspace keyspace, Bytes key) {
        return backend.get(keyspace, key);
    }

    @Override
    public void getAll(Keyspace keyspace, List<Bytes> keys, RowVisitor visitor) {
        backend.getAll(keyspace, keys, visitor);
    }

    @Override
    public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
        return backend.scan(keyspace, range, descending, limit);
    }

    @Override
    public StorageSnapshot snapshot() {
        return backend.snapshot();
    }

    @Override
    public LoadedRows load(SortedRows rows) {
        return backend.load(rows);
    }

    @Override
    public void replaceAll(SortedRows rows) {
        backend.replaceAll(rows);
    }

    /** Not passed on, because images would bypass a subclass that changes or observes rows. Others may return {@code backend.images()}. */
    @Experimental
    @Override
    public Optional<StorageImages> images() {
        return Optional.empty();
    }

    @Override
    public CompletionStage<Void> defragment() {
        return backend.defragment();
    }

    @Override
    public StorageStats stats() {
        return backend.stats();
    }

    @Override
    public long heapBytes() {
        return backend.heapBytes();
    }

    @Override
    public StorageLimits limits() {
        return backend.limits();
    }

    @Override
    public void close() {
        backend.close();
    }
}
