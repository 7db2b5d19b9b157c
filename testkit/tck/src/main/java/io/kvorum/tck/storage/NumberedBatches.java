package io.kvorum.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.WriteBatch;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Batches that follow from their numbers, as do the rows there must be after each. Every batch changes every keyspace, so
 * that a state between two of them shows.
 */
final class NumberedBatches {
    /** The last so many rows of each keyspace are there. */
    private static final int ROWS = 30;

    private static final int VALUE_BYTES = 3_000;

    private NumberedBatches() {}

    static WriteBatch batch(long number) {
        WriteBatch batch = new WriteBatch();
        for (Keyspace keyspace : StorageSession.KEYSPACES) {
            batch.put(keyspace, key(number), value(number));
            if (number > ROWS) {
                batch.delete(keyspace, key(number - ROWS));
            }
        }
        return batch;
    }

    private static Bytes key(long number) {
        return Bytes.wrap(ByteBuffer.allocate(17).putLong(number).array());
    }

    /** Its number, and what no backend can compress. */
    private static Bytes value(long number) {
        byte[] value = new byte[VALUE_BYTES];
        new SplittableRandom(number).nextBytes(value);
        ByteBuffer.wrap(value).putLong(number);
        return Bytes.wrap(value);
    }

    /** The last batch whose rows are there; fails if they are not exactly those after that batch. */
    static long last(List<StorageRow> rows) {
        Map<String, Long> positions = new LinkedHashMap<>();
        StorageSession.KEYSPACES.forEach(keyspace -> positions.put(keyspace.name(), 0L));
        for (StorageRow row : rows) {
            positions.merge(row.keyspace().name(), row.value().toByteBuffer().getLong(), Math::max);
        }
        assertThat(positions.values().stream().distinct())
                .as("last batch in each keyspace: %s", positions)
                .hasSize(1);
        long last = positions.values().iterator().next();
        assertThat(rows.equals(rowsAfter(last)))
                .as("the rows must match the state after batch %d", last)
                .isTrue();
        return last;
    }

    private static List<StorageRow> rowsAfter(long last) {
        List<StorageRow> rows = new ArrayList<>();
        for (Keyspace keyspace : StorageSession.KEYSPACES) {
            for (long number = Math.max(1, last - ROWS + 1); number <= last; number++) {
                rows.add(new StorageRow(keyspace, key(number), value(number)));
            }
        }
        return rows;
    }
}
