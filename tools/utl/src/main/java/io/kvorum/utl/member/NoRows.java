package io.kvorum.utl.member;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.SortedRows;

/** The rows of an empty state. */
public final class NoRows implements SortedRows {
    @Override
    public boolean next() {
        return false;
    }

    @Override
    public Keyspace keyspace() {
        throw new IllegalStateException("there is no row");
    }

    @Override
    public Bytes key() {
        throw new IllegalStateException("there is no row");
    }

    @Override
    public Bytes value() {
        throw new IllegalStateException("there is no row");
    }
}
