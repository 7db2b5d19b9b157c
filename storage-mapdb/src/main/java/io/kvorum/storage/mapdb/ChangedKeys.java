package io.kvorum.storage.mapdb;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.storage.mapdb.disk.FreeSpace;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Keys that were written since a rebuild took its snapshot, up to a bound; their rows are read when they are caught up
 * with. The writer's, or whoever holds its lock.
 */
final class ChangedKeys {
    private static final int KEY_BYTES = 80;
    private static final int SLICE_KEYS = 64;

    /** Changed pages stay in the heap until they are committed. */
    private static final long UNCOMMITTED_BYTES_MAX = 4L << 20;

    private final long keysMax;
    private final List<Keyspace> keyspaces = new ArrayList<>();
    private final List<Bytes> keys = new ArrayList<>();
    private boolean overflown;

    ChangedKeys(long bytesMax) {
        this.keysMax = bytesMax / KEY_BYTES;
    }

    void add(WriteBatch batch) {
        if (overflown || keys.size() + batch.size() > keysMax) {
            overflown = true;
            keys.clear();
            keyspaces.clear();
            return;
        }
        for (int i = 0; i < batch.size(); i++) {
            keyspaces.add(batch.keyspace(i));
            keys.add(batch.key(i));
        }
    }

    /** Whether keys were forgotten because there were too many. */
    boolean isOverflown() {
        return overflown;
    }

    int size() {
        return keys.size();
    }

    /** Brings the rows of these keys from one store to the other; references stay references if both share their value files. */
    void copy(Reading from, Generation to, FreeSpace.Write beforeCommit) throws IOException {
        if (isOverflown()) {
            throw new IllegalStateException("too much was written while the store was being rebuilt;"
                    + " raise --storage-mapdb-defragment-bytes-max");
        }
        for (int first = 0; first < keys.size(); first += SLICE_KEYS) {
            int start = first;
            to.inBatch(() -> copyRows(from, to, start, Math.min(keys.size(), start + SLICE_KEYS)));
            if (to.uncommittedBytes() > UNCOMMITTED_BYTES_MAX) {
                beforeCommit.run();
                to.commit(to.freeze());
            }
        }
    }

    private void copyRows(Reading from, Generation to, int start, int end) {
        boolean shared = from.generation().values() == to.values();
        for (int i = start; i < end; i++) {
            Keyspace keyspace = keyspaces.get(i);
            Bytes key = keys.get(i);
            Bytes value = shared ? from.stored(keyspace, key) : from.get(keyspace, key);
            if (value != null) {
                to.tree(keyspace).put(key, value);
            } else {
                to.tree(keyspace).delete(key);
            }
        }
    }
}
