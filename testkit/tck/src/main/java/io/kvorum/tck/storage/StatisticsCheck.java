package io.kvorum.tck.storage;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.StorageLimits;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.StorageStats;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.tck.Await;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.LongSupplier;

/** The sizes that a storage reports follow its rows (STO-16). The bounds are wide, because engines differ in their overhead. */
final class StatisticsCheck {
    private static final int ROWS = 2_000;
    private static final int VALUE_BYTES = 2_000;
    private static final long BYTES = (long) ROWS * VALUE_BYTES;
    private static final long EMPTY_BYTES_MAX = 16 << 20;
    private static final long ROWS_BYTES_MAX = EMPTY_BYTES_MAX + 8 * BYTES;

    private final StorageSession session;
    private final boolean durable;
    private final List<StorageRow> rows = new ArrayList<>();
    private final long emptyBytes;
    private final long emptyHeapBytes;

    StatisticsCheck(StorageSession session, boolean durable) {
        this.session = session;
        this.durable = durable;
        emptyBytes = stats().inUse();
        emptyHeapBytes = session.backend().heapBytes();
        SplittableRandom random = new SplittableRandom(1);
        for (int i = 0; i < ROWS; i++) {
            byte[] value = new byte[VALUE_BYTES];
            random.nextBytes(value); // a storage cannot compress it
            rows.add(new StorageRow(StorageSession.BULK, RandomRows.bulkKey(i, true), Bytes.wrap(value)));
        }
    }

    void run() {
        StorageLimits limits = session.backend().limits();
        require("stats().inUse() of a new storage", () -> emptyBytes, 0, EMPTY_BYTES_MAX);
        write(false);
        try (StorageSnapshot unflushed = session.backend().snapshot()) {
            require("approximateBytes() of unflushed rows", unflushed::approximateBytes, 1, ROWS_BYTES_MAX);
        }
        session.flush();
        requireFull("after a flush");
        warnUnless(
                durable || session.backend().heapBytes() >= BYTES / 2,
                "heapBytes() does not count the rows. If they are in the heap, the member cannot limit them");
        deleteBesideSnapshot();
        requireEmpty("after all rows were deleted");
        session.backend().replaceAll(new ListedRows(rows));
        requireFull("after an install");
        if (durable) {
            session.reopen(StorageSession.KEYSPACES);
            requireFull("after a restart");
        }
        session.backend().replaceAll(new ListedRows(List.of()));
        requireEmpty("after an install without rows");
        for (StorageRow row : rows) {
            session.put(StorageSession.SMALL, Bytes.utf8("overwritten"), row.value());
        }
        requireEmpty("after many writes to one key");
        if (!limits.equals(session.backend().limits())) {
            throw new AssertionError("limits() changed from " + limits + " to "
                    + session.backend().limits());
        }
        session.backend().close();
        require("heapBytes() after close()", session.backend()::heapBytes, 0, Long.MAX_VALUE);
    }

    private void deleteBesideSnapshot() {
        try (StorageSnapshot snapshot = session.backend().snapshot()) {
            require("approximateBytes() of " + BYTES + " bytes", snapshot::approximateBytes, BYTES / 2, ROWS_BYTES_MAX);
            write(true);
            defragment();
            warnUnless(
                    stats().pinned() > 0,
                    "stats().pinned() is 0 while a snapshot keeps " + BYTES
                            + " bytes of deleted rows, so the member cannot end a slow download that fills the disk");
        }
    }

    private void write(boolean deletions) {
        WriteBatch batch = new WriteBatch();
        for (StorageRow row : rows) {
            if (deletions) {
                batch.delete(row.keyspace(), row.key());
            } else {
                batch.put(row.keyspace(), row.key(), row.value());
            }
        }
        session.backend().apply(batch);
    }

    private void requireFull(String when) {
        String situation = " with " + BYTES + " bytes of random values, " + when + ",";
        require("stats().inUse()" + situation, () -> stats().inUse(), BYTES / 2, ROWS_BYTES_MAX);
        require("stats().onDisk()" + situation, () -> stats().onDisk(), durable ? BYTES / 2 : 0, Long.MAX_VALUE);
        require("stats().pinned() without a snapshot" + situation, () -> stats().pinned(), 0, BYTES / 2);
    }

    /** An engine may not know what is dead before it has rewritten its files. */
    private void requireEmpty(String when) {
        defragment();
        String situation = " " + when + ", followed by defragment(),";
        require("stats().inUse()" + situation, () -> stats().inUse(), 0, emptyBytes + BYTES / 2);
        require("stats().pinned() without a snapshot" + situation, () -> stats().pinned(), 0, BYTES / 2);
        require("heapBytes()" + situation, session.backend()::heapBytes, 0, emptyHeapBytes + BYTES / 2);
    }

    private void defragment() {
        session.flush();
        Await.result(session.backend().defragment());
        session.flush();
    }

    /** A storage may measure its sizes periodically. */
    private static void require(String what, LongSupplier bytes, long min, long max) {
        if (!Await.holdsSoon(() -> bytes.getAsLong() >= min && bytes.getAsLong() <= max)) {
            throw new AssertionError(what + " is " + bytes.getAsLong() + "; expected at least " + min
                    + (max == Long.MAX_VALUE ? "" : " and at most " + max));
        }
    }

    private static void warnUnless(boolean condition, String warning) {
        if (!condition) {
            System.err.println("WARNING: " + warning);
        }
    }

    private StorageStats stats() {
        return session.backend().stats();
    }
}
