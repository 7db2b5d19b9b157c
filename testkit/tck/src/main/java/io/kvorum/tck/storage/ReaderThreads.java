package io.kvorum.tck.storage;

import io.kvorum.spi.storage.RowSource;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.tck.search.ConcurrentReads;
import io.kvorum.tck.storage.StorageStep.Readers;
import java.util.SplittableRandom;
import org.jspecify.annotations.Nullable;

/** Threads that read the storage, a shared snapshot or both, and must see the result of each step as soon as it has finished. */
final class ReaderThreads {
    /** @param live the rows before the running step; it also allows that step's changes */
    record View(ExpectedRows live, @Nullable StorageSnapshot snapshot, ExpectedRows frozen) {}

    private final StorageBackend backend;
    private final Readers readers;
    private final ConcurrentReads reads;
    private volatile View view;

    ReaderThreads(StorageBackend backend, Readers readers, View view) {
        this.backend = backend;
        this.readers = readers;
        this.view = view;
        reads = new ConcurrentReads(this::read);
    }

    private void read(SplittableRandom random) {
        View seen = view;
        StorageSnapshot snapshot = seen.snapshot();
        if (snapshot != null) {
            seen.frozen().unlessReplaced(() -> {
                scan(snapshot, seen.frozen(), random);
                snapshot.approximateBytes();
            });
        }
        if (readers != Readers.SNAPSHOT) {
            ExpectedRows live = seen.live();
            live.checkLookups(backend, 20, random);
            live.checkGetAll(backend, live.anyKeyspace(random), 10, random);
            live.unlessReplaced(() -> scan(backend, live, random));
            backend.stats();
            backend.heapBytes();
            backend.limits();
            backend.images();
        }
    }

    private static void scan(RowSource source, ExpectedRows expected, SplittableRandom random) {
        try (CheckedCursor open = expected.anyScan(source, random)) {
            open.advance(1);
            expected.checkLookups(source, 20, random);
            open.advance(10);
        }
        expected.checkScans(source, 1, random);
    }

    String rule() {
        return readers == Readers.SNAPSHOT ? "STO-5" : "STO-7";
    }

    View view() {
        return view;
    }

    /** Returns when all threads have read the new view, and none uses the old one. */
    void show(View next) {
        view = next;
        reads.awaitRound();
    }

    ConcurrentReads reads() {
        return reads;
    }
}
