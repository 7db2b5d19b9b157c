package io.kvorum.memory;

import static org.assertj.core.api.Assertions.assertThatCode;

import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

final class VersionedRowsTest {
    private static final int SNAPSHOTS = 2_000;

    /** The race is within one call, where no latch can force it, so the test repeats it. */
    @Test
    @Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anotherThreadMayCloseTheLastSnapshotDuringAWrite() {
        VersionedRows rows = new VersionedRows();
        WriteBatch batch = new WriteBatch();
        ExecutorService reader = Executors.newSingleThreadExecutor();
        try {
            for (int i = 0; i < SNAPSHOTS; i++) {
                StorageSnapshot snapshot = rows.snapshot();
                CompletableFuture<Void> closed = CompletableFuture.runAsync(snapshot::close, reader);
                assertThatCode(() -> {
                            while (!closed.isDone()) {
                                rows.apply(batch);
                            }
                        })
                        .doesNotThrowAnyException();
            }
        } finally {
            reader.shutdownNow();
        }
    }
}
