package io.kvorum.examples.sqlite;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageSnapshot;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A read transaction on a connection that the snapshot borrows until it is closed. */
final class SqliteSnapshot implements StorageSnapshot {
    private final Reader reader;
    private final Consumer<Reader> release;
    private boolean closed;

    SqliteSnapshot(Reader reader, Consumer<Reader> release) {
        this.reader = reader;
        this.release = release;
        reader.begin();
    }

    @Override
    public synchronized @Nullable Bytes get(Keyspace keyspace, Bytes key) {
        return openReader().get(keyspace, key).orElse(null);
    }

    @Override
    public synchronized RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
        return openReader().scan(keyspace, range, descending, limit, () -> {});
    }

    @Override
    public synchronized long approximateBytes() {
        return openReader().stats().inUse();
    }

    private Reader openReader() {
        if (closed) {
            throw new StorageException("the snapshot is closed", null);
        }
        return reader;
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            reader.end();
            release.accept(reader);
        }
    }
}
