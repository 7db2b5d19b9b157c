package io.kvorum.state.part;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.RowSource;
import io.kvorum.state.mvcc.IndexSource;

/**
 * A state of one part that is made beside the present one, from its rows. Nothing is seen of it before {@link #takeOver}; it
 * may be dropped at any time before.
 */
public interface Replacement {
    /**
     * Hears a row; keys of a keyspace come in ascending order. One thread, and not that of the apply lane while the node
     * works.
     *
     * @throws RuntimeException if no member can have written it: these rows are not taken over
     */
    void add(Keyspace keyspace, Bytes key, Bytes value);

    /** The rows in the storage are about to change: readers must not mix. Apply lane. */
    default void begin() {}

    /** All rows were heard and are in the storage: they are the state from now on. Apply lane; clients wait. */
    void takeOver();

    /** It was taken over, or will not be. Apply lane. */
    default void end() {}

    /** Adds the stored rows of one keyspace; the part that owns the key index uses {@code source} instead. Blocks on disk I/O. */
    default void addAll(Keyspace keyspace, RowSource storage, IndexSource source) {
        try (RowCursor rows = storage.scan(keyspace, KeyRange.ALL, false, Integer.MAX_VALUE)) {
            while (rows.next()) {
                add(keyspace, rows.key(), rows.value());
            }
        }
    }
}
