package io.kvorum.tck.storage;

import io.kvorum.spi.storage.RowSource;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.tck.search.ConcurrentReads;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The readers that stay open across the steps of a scenario: snapshots, cursors, and reading threads. */
final class StorageReaders {
    private final Consumer<String> checking;
    private final Supplier<ExpectedRows> currentRows;
    private final List<Snapshot> snapshots = new ArrayList<>();
    private final List<Cursor> cursors = new ArrayList<>();
    /** The expectations of readers that may see later batches. */
    private final List<ExpectedRows> overlapping = new ArrayList<>();
    /** Snapshots and cursors that are older than an install, and may therefore fail (STO-6). */
    private final Set<Object> replaced = Collections.newSetFromMap(new IdentityHashMap<>());

    private @Nullable Threads threads;

    private record Snapshot(StorageSnapshot source, ExpectedRows expected) {}

    private record Cursor(CheckedCursor scan, ExpectedRows expected, String rule) {}

    private record Threads(ConcurrentReads reads, ExpectedRows expected, Snapshot snapshot) {}

    StorageReaders(Consumer<String> checking, Supplier<ExpectedRows> currentRows) {
        this.checking = checking;
        this.currentRows = currentRows;
    }

    void beforeApply(WriteBatch batch) {
        overlapping.forEach(expected -> expected.allow(batch));
    }

    void beforeInstall() {
        stopThreads();
        overlapping.clear();
        replaced.addAll(snapshots);
        replaced.addAll(cursors);
    }

    void openSnapshot(StorageBackend backend) {
        checking.accept("STO-5");
        snapshots.add(new Snapshot(backend.snapshot(), currentRows.get()));
    }

    void readSnapshot(boolean close, SplittableRandom random) {
        if (!snapshots.isEmpty()) {
            int index = random.nextInt(snapshots.size());
            check(snapshots.get(index), random);
            if (close) {
                finishCursors();
                checking.accept("STO-5");
                StorageSnapshot snapshot = snapshots.remove(index).source();
                snapshot.close();
                snapshot.close();
            }
        }
    }

    private void check(Snapshot snapshot, SplittableRandom random) {
        read(snapshot, "STO-5", "a snapshot", () -> {
            snapshot.expected().checkLookups(snapshot.source(), 40, random);
            snapshot.expected().checkScans(snapshot.source(), 4, random);
            snapshot.expected().checkAll(snapshot.source(), random.nextInt(4) == 0);
        });
    }

    void openCursor(StorageBackend backend, SplittableRandom random) {
        Snapshot last = snapshots.isEmpty() ? null : snapshots.get(snapshots.size() - 1);
        if (last != null && !replaced.contains(last) && random.nextBoolean()) {
            openCursor(last.source(), last.expected(), "STO-5", random);
        } else {
            ExpectedRows expected = currentRows.get();
            overlapping.add(expected);
            openCursor(backend, expected, "STO-4", random);
        }
    }

    private void openCursor(RowSource source, ExpectedRows expected, String rule, SplittableRandom random) {
        checking.accept(rule);
        CheckedCursor scan = expected.anyScan(source, random);
        cursors.add(new Cursor(scan, expected, rule));
        // A cursor may choose its content as late as its first row.
        scan.advance(random.nextInt(1, 3));
    }

    void finishCursors() {
        while (!cursors.isEmpty()) {
            Cursor cursor = cursors.remove(0);
            read(cursor, cursor.rule(), "a cursor that stayed open", cursor.scan()::finish);
            overlapping.remove(cursor.expected());
        }
    }

    private void read(Object reader, String rule, String name, Runnable check) {
        checking.accept(rule);
        try {
            check.run();
        } catch (StorageException refused) {
            if (!replaced.contains(reader) || refused instanceof StorageCorruptionException) {
                throw refused;
            }
        } catch (AssertionError wrong) {
            throw new AssertionError("in " + name + ", " + wrong.getMessage(), wrong);
        }
    }

    void startThreads(StorageBackend backend) {
        stopThreads();
        checking.accept("STO-5");
        StorageSnapshot snapshot = backend.snapshot();
        ExpectedRows frozen = currentRows.get();
        ExpectedRows live = currentRows.get();
        overlapping.add(live);
        ConcurrentReads reads = new ConcurrentReads(random -> {
            live.checkLookups(backend, 20, random);
            live.checkScans(backend, 1, random);
            live.checkGetAll(backend, live.anyKeyspace(random), 10, random);
            frozen.checkLookups(snapshot, 20, random);
            frozen.checkScans(snapshot, 1, random);
            backend.stats();
        });
        threads = new Threads(reads, live, new Snapshot(snapshot, frozen));
    }

    void stopThreads() {
        Threads running = threads;
        if (running != null) {
            threads = null;
            overlapping.remove(running.expected());
            checking.accept("STO-7");
            try {
                running.reads().stop();
            } catch (AssertionError concurrent) {
                // If the snapshot is wrong for a single thread too, concurrency is not at fault.
                check(running.snapshot(), new SplittableRandom(0));
                checking.accept("STO-7");
                throw concurrent;
            } finally {
                running.snapshot().source().close();
            }
        }
    }

    /** Checks all readers a last time. Only the snapshots stay open. */
    void finish() {
        stopThreads();
        finishCursors();
        snapshots.forEach(snapshot -> check(snapshot, new SplittableRandom(0)));
    }

    /** Closes whatever is open. After a failure, this keeps readers away from a closed native library. */
    void close() {
        try {
            if (threads != null) {
                threads.reads().stop();
            }
        } finally {
            cursors.forEach(cursor -> cursor.scan().close());
            snapshots.forEach(snapshot -> snapshot.source().close());
            snapshots.clear();
        }
    }
}
