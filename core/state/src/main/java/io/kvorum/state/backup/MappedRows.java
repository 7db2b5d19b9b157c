package io.kvorum.state.backup;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.RowCursor;
import java.util.function.BinaryOperator;

/** Stored rows in the form that etcd gives them; the order of the keys stays. */
record MappedRows(RowCursor stored, BinaryOperator<Bytes> keyOf, BinaryOperator<Bytes> valueOf) implements RowCursor {
    @Override
    public boolean next() {
        return stored.next();
    }

    @Override
    public Bytes key() {
        return keyOf.apply(stored.key(), stored.value());
    }

    @Override
    public Bytes value() {
        return valueOf.apply(stored.key(), stored.value());
    }

    @Override
    public void close() {
        stored.close();
    }
}
