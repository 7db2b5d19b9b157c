package io.kvorum.spi.storage;

import io.kvorum.spi.Bytes;

/**
 * The reads that a {@link StorageBackend} and a {@link StorageSnapshot} have in common.
 *
 * @since 1.11
 */
public interface RowSource {
    /** The value of a row, or null if there is none. */
    Bytes get(Keyspace keyspace, Bytes key);

    /** See {@link StorageBackend#scan}. */
    RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit);
}
