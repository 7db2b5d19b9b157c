package io.kvorum.tck.storage;

import static io.kvorum.tck.search.Differences.requireEqual;

import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.tck.Await;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** A follower can receive a snapshot while it is being defragmented. The search seldom has enough rows for the two to overlap. */
final class InstallDuringDefragmentation {
    /** Enough that copying them takes longer than an install. */
    private static final int OLD_ROWS = 20_000;

    private InstallDuringDefragmentation() {}

    /** The defragmentation gets a head start of various lengths, so that it is likely to be running in one of the rounds. */
    static void check(StorageSession session, boolean durable) {
        for (long headStartMillis : new long[] {1, 8}) {
            check(session, durable, headStartMillis);
        }
    }

    private static void check(StorageSession session, boolean durable, long headStartMillis) {
        session.backend().replaceAll(new ListedRows(List.of()));
        StorageModel model = new StorageModel();
        StorageWorkload.fill(session, model, OLD_ROWS);
        StorageWorkload.churn(session, model, 1);
        session.flush();
        List<StorageRow> replacement = StorageWorkload.replacement(20);
        CompletionStage<Void> defragmentation;
        try (LoadedRows loaded = session.backend().load(new ListedRows(replacement))) {
            defragmentation = session.backend().defragment();
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(headStartMillis));
            loaded.install();
        }
        // The storage may give up the defragmentation.
        Await.result(defragmentation.exceptionally(abandoned -> null));
        requireEqual(session.rows(), replacement, "rows after an install during a defragmentation");
        if (durable) {
            session.crashAndOpen();
            requireEqual(session.rows(), replacement, "rows after an install during a defragmentation, and a restart");
        }
    }
}
