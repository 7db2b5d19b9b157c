package io.kvorum.tck.storage;

import static io.kvorum.tck.search.Differences.requireEqual;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.tck.Await;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.SplittableRandom;

/** Bulk rows with values that a backend may compress or keep in separate files, mixed with small ones. */
final class LargeValues {
    private static final int ROWS = 120;
    private static final int[] SIZES = {0, 24, 2_047, 2_048, 4_096, 12_000, 70_000};

    private LargeValues() {}

    static void check(StorageBackendContract contract) {
        try (StorageSession session = new StorageSession(contract)) {
            StorageModel model = new StorageModel();
            SplittableRandom random = new SplittableRandom(1);
            for (int i = 0; i < ROWS; i++) {
                int size =
                        Math.min(contract.valueBytesRequired(), i == 0 ? Integer.MAX_VALUE : SIZES[i % SIZES.length]);
                apply(
                        session,
                        model,
                        new WriteBatch().put(StorageSession.BULK, model.newBulkKey(), value(size, random)));
            }
            List<StorageRow> all = model.rows();
            requireRows(session, all, "after they were written");
            try (StorageSnapshot snapshot = session.backend().snapshot()) {
                WriteBatch deletions = new WriteBatch();
                all.stream()
                        .filter(row -> random.nextInt(3) > 0)
                        .forEach(row -> deletions.delete(row.keyspace(), row.key()));
                apply(session, model, deletions);
                session.flush();
                Await.result(session.backend().defragment());
                requireRows(session, model.rows(), "after deletions and defragment()");
                requireEqual(StorageSession.rows(snapshot), all, "rows in a snapshot taken before the deletions");
            }
            session.backend().replaceAll(new ListedRows(all));
            requireRows(session, all, "after replaceAll()");
            if (contract.durable()) {
                session.crashAndOpen();
                requireRows(session, all, "after a crash");
            }
        }
    }

    /** Random bytes, of which none, half or all are replaced with a repeated one. */
    static Bytes value(int size, SplittableRandom random) {
        byte[] value = new byte[size];
        random.nextBytes(value);
        Arrays.fill(value, 0, size / 2 * random.nextInt(3), (byte) 'x');
        return Bytes.wrap(value);
    }

    private static void apply(StorageSession session, StorageModel model, WriteBatch batch) {
        session.backend().apply(batch);
        model.apply(batch);
    }

    private static void requireRows(StorageSession session, List<StorageRow> expected, String when) {
        requireEqual(session.rows(), expected, "rows in a scan " + when);
        List<StorageRow> descending = session.scan(StorageSession.BULK, KeyRange.ALL, true, Integer.MAX_VALUE);
        Collections.reverse(descending);
        requireEqual(descending, expected, "rows in a descending scan " + when);
        List<StorageRow> found = new ArrayList<>();
        session.backend()
                .getAll(
                        StorageSession.BULK,
                        expected.stream().map(StorageRow::key).toList(),
                        (key, value) -> found.add(new StorageRow(StorageSession.BULK, key, value)));
        requireEqual(found, expected, "rows from getAll() " + when);
        requireEqual(
                expected.stream()
                        .map(row -> new StorageRow(
                                row.keyspace(), row.key(), session.backend().get(row.keyspace(), row.key())))
                        .toList(),
                expected,
                "rows from get() " + when);
    }
}
