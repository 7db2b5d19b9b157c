package io.kvorum.state.deferred;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.mvcc.HeapStorage;
import io.kvorum.state.schema.EngineRows;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DeferringStorageTest {
    private static final Keyspace ROWS = EngineRows.FACTS;
    private static final List<Bytes> KEYS =
            IntStream.range(10, 30).mapToObj(key -> Bytes.utf8("k" + key)).toList();

    private final HeapStorage backend = new HeapStorage();
    private final DeferringStorage storage = new DeferringStorage(
            new StorageDecorator(backend) {
                @Override
                public StorageSnapshot snapshot() {
                    return copyOf(backend);
                }
            },
            1_000);

    @Test
    void readersSeeEveryBatchAndTheBackendOnlyThoseInTheLog() {
        Random random = new Random(1);
        HeapStorage expected = new HeapStorage();
        List<List<Map.Entry<Bytes, Bytes>>> states = new ArrayList<>(List.of(all(expected)));
        int durable = 0;
        storage.onLogDurable(durable);
        for (int index = 1; index <= 2_000; index++) {
            StorageSnapshot before = storage.snapshot();
            WriteBatch batch = new WriteBatch();
            for (int changes = random.nextInt(5); changes > 0; changes--) {
                Bytes key = KEYS.get(random.nextInt(KEYS.size()));
                if (random.nextBoolean()) {
                    batch.delete(ROWS, key);
                } else {
                    batch.put(ROWS, key, Bytes.utf8("v" + index));
                }
            }
            expected.apply(batch);
            states.add(all(expected));
            storage.beginEntries(index);
            storage.apply(batch);
            batch.clear();
            if (random.nextInt(6) == 0) {
                durable += random.nextInt(index - durable + 1);
                storage.onLogDurable(durable);
            }

            assertThat(all(backend)).isEqualTo(states.get(durable));
            assertThat(rows(before.scan(ROWS, KeyRange.ALL, false, 100))).isEqualTo(states.get(index - 1));
            assertSameReads(expected, random);
            before.close();
        }
    }

    private void assertSameReads(StorageBackend expected, Random random) {
        int from = random.nextInt(KEYS.size());
        KeyRange range = new KeyRange(
                KEYS.get(from), random.nextBoolean() ? null : KEYS.get(from + random.nextInt(KEYS.size() - from)));
        boolean descending = random.nextBoolean();
        int limit = 1 + random.nextInt(8);
        assertThat(rows(storage.scan(ROWS, range, descending, limit)))
                .isEqualTo(rows(expected.scan(ROWS, range, descending, limit)));
        assertThat(storage.get(ROWS, range.from())).isEqualTo(expected.get(ROWS, range.from()));
        List<Map.Entry<Bytes, Bytes>> found = new ArrayList<>();
        storage.getAll(ROWS, KEYS, (key, value) -> found.add(Map.entry(key, value)));
        assertThat(found).isEqualTo(all(expected));
    }

    @Test
    void aFlushCoversTheSyncedEntriesWithoutWaitingForMore() {
        storage.onLogDurable(0);
        put(1);
        put(2);
        CompletableFuture<Boolean> passedOn = new CompletableFuture<>();
        storage.afterWithheld(() -> passedOn.complete(true));
        put(3);
        assertThat(storage.isFull()).isTrue();

        storage.onLogDurable(1);
        assertThat(storage.flush().toCompletableFuture()).isCompleted();
        assertThat(storage.flushableIndex()).isOne();
        assertThat(passedOn).isNotDone();
        storage.onLogDurable(2);
        assertThat(passedOn).isCompleted();
        assertThat(storage.isFull()).isFalse();
        storage.onLogDurable(3);
        assertThat(storage.bytes()).isZero();
    }

    @Test
    void nothingIsWithheldUnlessConsensusReportsItsLog() {
        put(1);

        assertThat(all(backend)).hasSize(1);
    }

    private void put(int index) {
        storage.beginEntries(index);
        storage.apply(new WriteBatch().put(ROWS, KEYS.get(index), Bytes.wrap(new byte[300])));
    }

    private static StorageSnapshot copyOf(StorageBackend source) {
        WriteBatch rows = new WriteBatch();
        all(source).forEach(row -> rows.put(ROWS, row.getKey(), row.getValue()));
        HeapStorage copy = new HeapStorage();
        copy.apply(rows);
        return new StorageSnapshot() {
            @Override
            public Bytes get(Keyspace keyspace, Bytes key) {
                return copy.get(keyspace, key);
            }

            @Override
            public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
                return copy.scan(keyspace, range, descending, limit);
            }

            @Override
            public long approximateBytes() {
                return rows.bytes();
            }

            @Override
            public void close() {}
        };
    }

    private static List<Map.Entry<Bytes, Bytes>> all(StorageBackend source) {
        return rows(source.scan(ROWS, KeyRange.ALL, false, Integer.MAX_VALUE));
    }

    private static List<Map.Entry<Bytes, Bytes>> rows(RowCursor cursor) {
        try (cursor) {
            List<Map.Entry<Bytes, Bytes>> rows = new ArrayList<>();
            while (cursor.next()) {
                rows.add(Map.entry(cursor.key(), cursor.value()));
            }
            return rows;
        }
    }
}
