package io.kvorum.storage.mapdb;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.storage.mapdb.tree.Tree;
import io.kvorum.storage.mapdb.value.ValueRecord;
import java.io.IOException;
import java.util.List;
import org.mapdb.DB.TreeMapSink;

/** Fills an empty store with rows in order: keyspace after keyspace, keys ascending. One thread. */
final class BulkLoad {
    /** Pages in memory before they are written out and synced; small, so that others get their turn at the disk. */
    private static final long SPILL_BYTES = 1L << 20;

    private static final long VALUE_SYNC_BYTES = 8L << 20;

    /** MapDB's sink keeps the values of a whole node in the heap, so larger ones are written before it gets their rows. */
    private static final int SINK_VALUE_BYTES_MAX = 16 << 10;

    private final Generation target;
    private final List<Keyspace> keyspaces;
    private Keyspace present;
    private TreeMapSink<Bytes, Bytes> sink;
    private Bytes last;

    BulkLoad(Generation target, List<Keyspace> keyspaces) {
        this.target = target;
        this.keyspaces = keyspaces;
    }

    /** Adds a row, and appends a large value to the target's value files, which must be its own. */
    void row(Keyspace keyspace, Bytes key, Bytes value) throws IOException {
        storedRow(keyspace, key, target.values().store(keyspace, key, value));
        syncIfDue();
    }

    /** The same for a value that is already compressed. */
    void row(Keyspace keyspace, Bytes key, ValueRecord record) throws IOException {
        storedRow(keyspace, key, target.values().store(record));
        syncIfDue();
    }

    private void syncIfDue() throws IOException {
        if (target.values().unsyncedBytes() > VALUE_SYNC_BYTES) {
            target.values().sync();
        }
    }

    /** Adds a row to the tree as it is. */
    void storedRow(Keyspace keyspace, Bytes key, Bytes value) throws IOException {
        if (!keyspace.equals(present)) {
            endKeyspace();
            if (!keyspaces.contains(keyspace) || target.keyspaces().contains(keyspace)) {
                throw new IllegalArgumentException(
                        "keyspace " + keyspace.name() + " was not declared, or its rows appear twice");
            }
            present = keyspace;
            sink = Tree.bulkLoad(target.database(), keyspace);
        }
        if (last != null && last.compareTo(key) >= 0) {
            throw new IllegalArgumentException("rows are out of order: " + key + " after " + last);
        }
        last = key;
        boolean large = value.length() > SINK_VALUE_BYTES_MAX && keyspace.size() == Keyspace.SizeClass.BULK;
        sink.put(key, large ? target.writeAhead(value) : value);
        if (target.uncommittedBytes() > SPILL_BYTES) {
            target.spill();
        }
    }

    /** Ends the last keyspace, and makes those that have no rows. */
    void finish() {
        endKeyspace();
        target.createMissing(keyspaces);
    }

    private void endKeyspace() {
        if (sink != null) {
            target.add(Tree.loaded(present, sink.create()));
            sink = null;
            last = null;
        }
    }
}
