package io.kvorum.storage.mapdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.tck.ThreadedRuntime;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scans backwards, which the engine does not do, beside a writer. */
@Tag("slow")
final class BackwardScanTest {
    private static final int STEP = 1_000;
    private static final int ROWS = Integer.getInteger("kvorum.scan.rows", 2_000);
    private static final int SCANNED = 10;

    @TempDir
    Path root;

    @Test
    void sto7_noRowIsMissedWhileOthersComeAndGo() {
        try (ThreadedRuntime runtime = new ThreadedRuntime(root);
                StorageBackend storage = KilledWriter.open(root.resolve("backwards"), runtime)) {
            WriteBatch stay = new WriteBatch();
            for (int i = 0; i < ROWS; i++) {
                stay.put(RecordedBatches.ROWS, key(i * STEP), Bytes.utf8("stays"));
            }
            storage.apply(stay);
            AtomicInteger place = new AtomicInteger();
            CompletableFuture<Void> reader = CompletableFuture.runAsync(
                    () -> {
                        for (int from = 0; from < ROWS - SCANNED; from = place.get()) {
                            scan(storage, from);
                        }
                    },
                    task -> new Thread(task).start());
            while (place.get() < ROWS - SCANNED && !reader.isDone()) {
                crowd(storage, place.get());
                place.incrementAndGet();
            }
            reader.join();
        }
    }

    /** Adds so many rows between those that stay that pages are split for them. */
    private static void crowd(StorageBackend storage, int from) {
        for (int guest = 1; guest < 100; guest++) {
            WriteBatch batch = new WriteBatch();
            for (int i = from; i < from + SCANNED; i++) {
                batch.put(RecordedBatches.ROWS, key(i * STEP + guest * (i - from + 1)), Bytes.utf8("a guest"));
            }
            storage.apply(batch);
        }
    }

    private static void scan(StorageBackend storage, int from) {
        KeyRange range = new KeyRange(key(from * STEP), key((from + SCANNED) * STEP));
        List<Bytes> keys = new ArrayList<>();
        try (RowCursor rows = storage.scan(RecordedBatches.ROWS, range, true, Integer.MAX_VALUE)) {
            while (rows.next()) {
                keys.add(rows.key());
            }
        }
        assertThat(keys).doesNotHaveDuplicates().isSortedAccordingTo(Comparator.reverseOrder());
        for (int i = from; i < from + SCANNED; i++) {
            assertThat(keys).contains(key(i * STEP));
        }
    }

    private static Bytes key(int number) {
        return Bytes.utf8("%017d".formatted(number));
    }
}
