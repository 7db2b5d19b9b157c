package io.kvorum.tck.storage;

import static io.kvorum.tck.storage.StorageSession.BULK;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.RowSource;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.tck.Await;
import io.kvorum.tck.search.Leaks;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Every operation that may acquire something, ended in every possible way (STO-15). */
final class StorageLeaks {
    private static final int READS = 5_000;
    /** These wait for the disk, but exceed the 126 readers that LMDB allows by default. */
    private static final int SYNCS = 150;
    /** These may create a whole database. */
    private static final int REWRITES = 40;

    private static final List<StorageRow> ROWS = StorageWorkload.replacement(8);
    private static final Bytes ABSENT = new StorageModel().newBulkKey();
    private static final List<Bytes> KEYS =
            List.of(ROWS.get(0).key(), ROWS.get(1).key(), ABSENT);
    private static final List<Scan> SCANS = List.of(
            new Scan("closed before its first row", KeyRange.ALL, 100, 0),
            new Scan("closed before its end", KeyRange.ALL, 100, 2),
            new Scan("closed at its limit", KeyRange.ALL, 2, 2),
            new Scan("read beyond its limit", KeyRange.ALL, 2, 100),
            new Scan("read to its end", KeyRange.ALL, 100, 100),
            new Scan("opened on an empty range", new KeyRange(ABSENT, ABSENT), 100, 100));

    private final StorageSession session;
    private final Leaks leaks;

    private StorageLeaks(StorageSession session, Leaks leaks) {
        this.session = session;
        this.leaks = leaks;
    }

    static void check(StorageBackendContract contract, Leaks leaks) {
        try (StorageSession session = new StorageSession(contract, contract.valueBytesRequired(), true)) {
            session.openAt(leaks.begin("STO-15"));
            ROWS.forEach(row -> session.put(row.keyspace(), row.key(), row.value()));
            session.flush();
            StorageLeaks checks = new StorageLeaks(session, leaks);
            checks.reads();
            checks.writes();
            checks.restarts();
            checks.failingVisitor();
        }
    }

    private void reads() {
        StorageBackend backend = session.backend();
        reads(backend, "");
        leaks.repeat("getAll()", READS, () -> backend.getAll(BULK, KEYS, (key, value) -> {}));
        leaks.repeat("getAll() of no keys", READS, () -> backend.getAll(BULK, List.of(), (key, value) -> {}));
        leaks.repeat("stats()", READS, backend::stats);
        leaks.repeat(
                "a snapshot that is never read", READS, () -> backend.snapshot().close());
        try (StorageSnapshot snapshot = backend.snapshot()) {
            reads(snapshot, " on a snapshot");
        }
        leaks.repeat("a snapshot that is read and closed", READS / 2, () -> {
            try (StorageSnapshot snapshot = backend.snapshot()) {
                KEYS.forEach(key -> snapshot.get(BULK, key));
                SCANS.forEach(scan -> scan.run(snapshot, false));
            }
        });
    }

    private void reads(RowSource source, String where) {
        leaks.repeat(
                "get() of " + KEYS.size() + " keys" + where, READS, () -> KEYS.forEach(key -> source.get(BULK, key)));
        for (Scan scan : SCANS) {
            AtomicInteger cursors = new AtomicInteger();
            leaks.repeat(
                    "a cursor" + where + " that is " + scan.ending(),
                    READS,
                    () -> scan.run(source, cursors.getAndIncrement() % 2 == 1));
        }
    }

    private record Scan(String ending, KeyRange range, int limit, int calls) {
        void run(RowSource source, boolean descending) {
            try (RowCursor cursor = source.scan(BULK, range, descending, limit)) {
                for (int i = 0; i < calls && cursor.next(); i++) {
                    cursor.value();
                }
            }
        }
    }

    private void writes() {
        StorageBackend backend = session.backend();
        leaks.repeat("apply() of an empty batch", READS, () -> backend.apply(new WriteBatch()));
        leaks.repeat("flush() without changes", SYNCS, session::flush);
        leaks.repeat("apply()", READS, this::write);
        leaks.repeat("apply() and flush()", SYNCS, () -> {
            write();
            session.flush();
        });
        leaks.repeat("defragment()", REWRITES, () -> Await.result(backend.defragment()));
        backend.images()
                .ifPresent(images -> leaks.repeatCountingFiles(
                        "an image that is never read",
                        REWRITES,
                        () -> images.open().close()));
        leaks.repeatCountingFiles(
                "a load that is discarded",
                REWRITES,
                () -> backend.load(new ListedRows(ROWS)).close());
        leaks.repeat("a load whose source fails", REWRITES, () -> {
            try {
                backend.load(new ListedRows(ROWS, 2)).close();
            } catch (ListedRows.SourceFailure expected) {
                // What it leaves on disk may stay until the next start.
            }
        });
        leaks.repeatCountingFiles("a load that is installed", REWRITES, () -> backend.replaceAll(new ListedRows(ROWS)));
    }

    private void write() {
        session.put(StorageSession.SMALL, ABSENT, ABSENT);
    }

    /** The storage is closed whenever resources are counted, because it may keep a file open for each earlier start. */
    private void restarts() {
        session.backend().close();
        leaks.repeat("opening, using and closing the storage", REWRITES, () -> {
            session.openOnSameRuntime();
            write();
            session.flush();
            session.rows();
            session.backend().close();
        });
        session.openOnSameRuntime();
    }

    /** The member ends a read that exceeds its memory budget in this way, but the SPI does not promise that a storage survives it. */
    private void failingVisitor() {
        write();
        try {
            abortGetAll();
            write();
        } catch (RuntimeException failure) {
            System.err.println(
                    "WARNING: getAll() should pass on an exception from its visitor unchanged, and the storage"
                            + " should stay usable. Otherwise a read that exceeds the memory budget stops the member: "
                            + failure);
            return;
        }
        leaks.repeat("getAll() with a visitor that throws", READS, this::abortGetAll);
    }

    private void abortGetAll() {
        try {
            session.backend().getAll(StorageSession.SMALL, List.of(ABSENT), (key, value) -> {
                throw new ListedRows.SourceFailure();
            });
        } catch (ListedRows.SourceFailure expected) {
            // The member responds with an error.
        }
    }
}
