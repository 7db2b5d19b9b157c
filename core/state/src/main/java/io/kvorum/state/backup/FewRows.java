package io.kvorum.state.backup;

import io.kvorum.spi.Bytes;
import io.kvorum.state.etcdfile.Bucket;
import java.util.TreeMap;

/** The rows of a small bucket, gathered in memory. One thread. */
final class FewRows {
    private final TreeMap<Bytes, Bytes> rows = new TreeMap<>();

    FewRows put(String key, Bytes value) {
        return put(Bytes.utf8(key), value);
    }

    FewRows put(Bytes key, Bytes value) {
        rows.put(key, value);
        return this;
    }

    Bucket bucket(String name) {
        return new Bucket(name, () -> new EntryCursor(rows.entrySet().iterator()));
    }
}
