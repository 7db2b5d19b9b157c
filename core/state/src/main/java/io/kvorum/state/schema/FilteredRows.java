package io.kvorum.state.schema;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.SortedRows;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The rows that pass a filter, which sees each row once. */
public record FilteredRows(SortedRows rows, Predicate<SortedRows> filter) implements SortedRows {
    /** All of {@code rows}. The observer sees each row before the reader does. */
    public static SortedRows observed(SortedRows rows, Consumer<SortedRows> observer) {
        return new FilteredRows(rows, row -> {
            observer.accept(row);
            return true;
        });
    }

    @Override
    public boolean next() {
        while (rows.next()) {
            if (filter.test(rows)) {
                return true;
            }
        }
        return false;
    }

    @Override
    public Keyspace keyspace() {
        return rows.keyspace();
    }

    @Override
    public Bytes key() {
        return rows.key();
    }

    @Override
    public Bytes value() {
        return rows.value();
    }
}
