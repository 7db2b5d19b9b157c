package io.kvorum.tck.storage;

import static io.kvorum.tck.search.Differences.brief;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.RowSource;
import io.kvorum.spi.storage.StorageSnapshot;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.NavigableMap;
import org.jspecify.annotations.Nullable;

/** A scan that checks each row as it reads it. */
final class CheckedCursor implements AutoCloseable {
    private final ExpectedRows expected;
    private final Keyspace keyspace;
    private final KeyRange range;
    private final Comparator<Bytes> order;
    private final int limit;
    private final String name;
    private final String description;
    private final Iterator<Bytes> expectedKeys;
    private final RowCursor cursor;
    private @Nullable Bytes nextExpected;
    private @Nullable Bytes previous;
    private int count;
    private boolean ended;

    CheckedCursor(
            ExpectedRows expected, RowSource source, Keyspace keyspace, KeyRange range, boolean descending, int limit) {
        this.expected = expected;
        this.keyspace = keyspace;
        this.range = range;
        this.limit = limit;
        order = descending ? Comparator.reverseOrder() : Comparator.naturalOrder();
        name = source instanceof StorageSnapshot ? "a snapshot's cursor" : "a cursor";
        description = "the " + (descending ? "descending " : "") + "scan of [" + brief(range.from()) + ", "
                + (range.to() == null ? "" : brief(range.to())) + ") with limit " + limit;
        NavigableMap<Bytes, Bytes> rows = expected.rows(keyspace).tailMap(range.from(), true);
        if (range.to() != null) {
            rows = range.to().compareTo(range.from()) > 0
                    ? rows.headMap(range.to(), false)
                    : Collections.emptyNavigableMap();
        }
        expectedKeys = (descending ? rows.descendingKeySet() : rows.keySet()).iterator();
        nextExpected = expectedKeys.hasNext() ? expectedKeys.next() : null;
        cursor = source.scan(keyspace, range, descending, limit);
    }

    void advance(int rows) {
        for (int i = 0; i < rows && !ended; i++) {
            ended = !cursor.next();
            if (!ended) {
                check(cursor.key(), cursor.value());
            } else if (count < limit) {
                skipTo(null);
            }
        }
    }

    /** Reads the remaining rows, and closes the cursor. */
    void finish() {
        try {
            advance(Integer.MAX_VALUE);
        } finally {
            close();
        }
    }

    private void check(Bytes key, Bytes value) {
        expected.keep(name, key, value);
        if (++count > limit || !range.contains(key)) {
            throw new AssertionError(description + " returned key " + brief(key) + " as row " + count);
        }
        if (previous != null && order.compare(previous, key) >= 0) {
            throw new AssertionError(
                    description + " returned key " + brief(key) + " as row " + count + ", after " + brief(previous));
        }
        previous = key;
        skipTo(key);
        expected.require(description, keyspace, key, value);
    }

    /** Fails if the scan has left out a row before {@code key}, or before its end if that is null. */
    private void skipTo(@Nullable Bytes key) {
        while (nextExpected != null && (key == null || order.compare(nextExpected, key) <= 0)) {
            if (!nextExpected.equals(key)) {
                expected.require(description, keyspace, nextExpected, null);
            }
            nextExpected = expectedKeys.hasNext() ? expectedKeys.next() : null;
        }
    }

    @Override
    public void close() {
        cursor.close();
        cursor.close(); // must not release anything twice
    }
}
