package io.kvorum.state.backup;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.RowCursor;
import java.util.Iterator;
import java.util.Map;

/** A cursor over rows that are in memory. Not thread-safe. */
public final class EntryCursor implements RowCursor {
    private final Iterator<Map.Entry<Bytes, Bytes>> rest;
    private Map.Entry<Bytes, Bytes> row = Map.entry(Bytes.EMPTY, Bytes.EMPTY);

    public EntryCursor(Iterator<Map.Entry<Bytes, Bytes>> rest) {
        this.rest = rest;
    }

    @Override
    public boolean next() {
        if (!rest.hasNext()) {
            return false;
        }
        row = rest.next();
        return true;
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
