package io.kvorum.tck.storage;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.tck.search.Differences;

/** A row as a test remembers it. */
record StorageRow(Keyspace keyspace, Bytes key, Bytes value) {
    @Override
    public String toString() {
        return keyspace.name() + "/" + Differences.brief(key) + "=" + Differences.brief(value);
    }
}
