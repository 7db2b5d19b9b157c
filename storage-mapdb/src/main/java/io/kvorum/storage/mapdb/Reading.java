package io.kvorum.storage.mapdb;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.storage.mapdb.tree.Damage;
import io.kvorum.storage.mapdb.tree.Tree;
import io.kvorum.storage.mapdb.value.ValueReader;

/** Keeps the data file and the value files of a generation readable without the writer lock. Close it exactly once. */
record Reading(Generation generation, ValueReader values) implements AutoCloseable {
    /** The value of a row, or null. */
    Bytes get(Keyspace keyspace, Bytes key) {
        return values.value(key, stored(keyspace, key));
    }

    /** The tree's entry for a row: its value, a reference to a value file, or null. */
    Bytes stored(Keyspace keyspace, Bytes key) {
        Tree tree = generation.tree(keyspace);
        try {
            return tree.get(key);
        } catch (RuntimeException | Error failed) {
            throw Damage.of("row " + key + " of keyspace " + keyspace.name(), failed);
        }
    }

    @Override
    public void close() {
        values.close();
        generation.letGo();
    }
}
