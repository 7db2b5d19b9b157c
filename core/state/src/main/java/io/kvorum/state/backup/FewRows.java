package io.kvorum.state.backup;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.state.etcdfile.Bucket;
import java.util.Iterator;
import java.util.Map;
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
        return new Bucket(name, () -> new Walk(rows.entrySet().iterator()));
    }

    private static final class Walk implements RowCursor {
        private final Iterator<Map.Entry<Bytes, Bytes>> rest;
        private Map.Entry<Bytes, Bytes> row;

        Walk(Iterator<Map.Entry<Bytes, Bytes>> rest) {
            this.rest = rest;
        }

        @Override
        public boolean next() {
            row = rest.hasNext() ? rest.next() : null;
            return row != null;
        }

        @Override
        public Bytes key() {
            return row.getKey();
        }

        @Override
        public Bytes value() {
            return row.getValue();
        }

        @Override
        public void close() {
            // Nothing is held but memory.
        }
    }
}
