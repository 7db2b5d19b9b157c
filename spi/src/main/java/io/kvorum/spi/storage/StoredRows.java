package io.kvorum.spi.storage;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.Experimental;
import java.util.List;

/**
 * The rows of an image that is already stored and verified. The reader of {@link StorageImages#load} may then look up the rows that it
 * needs in the {@link #source()}, instead of reading all of them. One thread. Experimental until a third-party storage uses it.
 *
 * @since 1.11
 */
@Experimental
public final class StoredRows implements SortedRows, AutoCloseable {
    private final RowSource source;
    private final List<Keyspace> keyspaces;
    private int index;
    private RowCursor cursor;

    /** Iterates over these keyspaces, in this order. The source must not change meanwhile. */
    public StoredRows(RowSource source, List<Keyspace> keyspaces) {
        this.source = source;
        this.keyspaces = List.copyOf(keyspaces);
    }

    /** Random access to the rows. Valid until the reader returns. */
    public RowSource source() {
        return source;
    }

    /** A new iteration from the start that skips one keyspace. The caller closes it. */
    public StoredRows without(Keyspace skipped) {
        return new StoredRows(
                source,
                keyspaces.stream().filter(keyspace -> !keyspace.equals(skipped)).toList());
    }

    @Override
    public boolean next() {
        for (; index < keyspaces.size(); index++) {
            if (cursor == null) {
                cursor = source.scan(keyspace(), KeyRange.ALL, false, Integer.MAX_VALUE);
            }
            if (cursor.next()) {
                return true;
            }
            close();
        }
        return false;
    }

    @Override
    public Keyspace keyspace() {
        return keyspaces.get(index);
    }

    @Override
    public Bytes key() {
        return cursor.key();
    }

    @Override
    public Bytes value() {
        return cursor.value();
    }

    /** Closes the current cursor, but not the source. */
    @Override
    public void close() {
        if (cursor != null) {
            cursor.close();
            cursor = null;
        }
    }
}
