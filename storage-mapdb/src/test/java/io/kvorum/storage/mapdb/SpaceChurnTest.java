package io.kvorum.storage.mapdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageStats;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeDecorator;
import io.kvorum.storage.mapdb.disk.StorageSettings;
import io.kvorum.tck.ThreadedRuntime;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LongSummaryStatistics;
import java.util.function.BiConsumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows that come and go: what deletions leave behind is known, and comes back by rebuilding beside the writer. */
@Tag("slow")
final class SpaceChurnTest {
    private static final int ROUNDS = 5;
    private static final int BATCHES_PER_ROUND = 300;
    private static final int BATCHES_PER_REBUILD = 50;
    private static final int BATCHES_BESIDE_MAX = 1_000;

    @TempDir
    Path root;

    @Test
    void whatIsInUseIsWhatTheRowsNeed() {
        int rows = 4_000;
        try (ThreadedRuntime runtime = new ThreadedRuntime(root);
                StorageBackend storage = KilledWriter.open(root.resolve("use"), runtime)) {
            assertThat(storage.stats().inUse()).isBetween(1L, 16_384L);

            storage.apply(
                    changes(rows, (batch, key) -> batch.put(RecordedBatches.ROWS, key, Bytes.wrap(new byte[1_000]))));
            assertThat(storage.stats().inUse()).isBetween(rows * 1_000L, rows * 1_200L);

            storage.apply(changes(rows, (batch, key) -> batch.delete(RecordedBatches.ROWS, key)));
            assertThat(storage.stats().inUse()).isLessThan(rows * 100L);
        }
    }

    private static WriteBatch changes(int rows, BiConsumer<WriteBatch, Bytes> change) {
        WriteBatch batch = new WriteBatch();
        for (int i = 0; i < rows; i++) {
            change.accept(batch, Bytes.utf8("%017d".formatted(i)));
        }
        return batch;
    }

    @Test
    void whatAFewRowsTakeIsInUse() {
        try (ThreadedRuntime runtime = new ThreadedRuntime(root);
                StorageBackend storage = KilledWriter.open(root.resolve("few"), runtime)) {
            RecordedBatches batches = new RecordedBatches(11);
            for (int i = 0; i < 3; i++) {
                storage.apply(batches.next());
            }
            storage.flush().toCompletableFuture().join();
            StorageStats stats = storage.stats();
            assertThat(stats.inUse()).isPositive().isLessThanOrEqualTo(stats.onDisk());
            assertThat(stats.inUse()).as("of " + stats).isGreaterThan(stats.onDisk() / 2);
        }
    }

    /** The schedule decides how many batches arrive during a rebuild, so this test checks only what holds for any number. */
    @Test
    void sto10_aStoreThatChurnsIsRebuiltAgainAndAgainBesideItsWriter() {
        RecordedBatches batches = new RecordedBatches(11);
        try (ThreadedRuntime runtime = new ThreadedRuntime(root);
                StorageBackend storage = KilledWriter.open(root.resolve("churn"), runtime)) {
            for (int round = 0; round < ROUNDS; round++) {
                apply(storage, batches, BATCHES_PER_ROUND);
                storage.flush().toCompletableFuture().join();
                var rebuilt = storage.defragment().toCompletableFuture();
                // The disk may be slow and the rebuild long, but what is written meanwhile is remembered for the check
                for (int i = 0; i < BATCHES_BESIDE_MAX && !rebuilt.isDone(); i++) {
                    storage.apply(batches.next());
                }
                rebuilt.join();
                assertThat(batches.check(storage, batches.last())).isEqualTo(batches.last());
                StorageStats stats = storage.stats();
                assertThat(stats.inUse()).isPositive().isLessThanOrEqualTo(stats.onDisk());
            }
        }
    }

    /** The size after a rebuild includes the garbage of the batches that arrived during it, so their number is fixed. */
    @Test
    void sto10_aStoreThatChurnsDoesNotGrowFromRebuildToRebuild() {
        RecordedBatches batches = new RecordedBatches(11);
        RebuildHook files = new RebuildHook();
        Config config = Config.builder(StorageSettings.KEYS)
                .set(StorageSettings.JOURNAL_BYTES, 1L << 20)
                .build();
        try (SimulatedStore store = new SimulatedStore(files, root.resolve("churn"), config)) {
            StorageBackend storage = store.storage;
            files.afterSnapshot = () -> apply(storage, batches, BATCHES_PER_REBUILD);
            LongSummaryStatistics sizes = new LongSummaryStatistics();
            for (int round = 1; round <= ROUNDS; round++) {
                apply(storage, batches, BATCHES_PER_ROUND);
                store.flush();
                store.await(storage.defragment());
                assertThat(batches.check(storage, batches.last()))
                        .isEqualTo(round * (BATCHES_PER_ROUND + BATCHES_PER_REBUILD));
                sizes.accept(storage.stats().onDisk());
            }
            assertThat(sizes.getMax()).isLessThan(sizes.getMin() * 4);
        }
    }

    private static void apply(StorageBackend storage, RecordedBatches batches, int count) {
        for (int i = 0; i < count; i++) {
            storage.apply(batches.next());
        }
    }

    /** A rebuild creates the directory of its new store after it has taken its snapshot, and without the writer's lock. */
    private static final class RebuildHook extends VolumeDecorator {
        Runnable afterSnapshot = () -> {};

        RebuildHook() {
            super(Volume.local());
        }

        @Override
        public void createDirectory(Path directory) throws IOException {
            super.createDirectory(directory);
            if (String.valueOf(directory.getFileName()).startsWith("gen-")) {
                afterSnapshot.run();
            }
        }
    }
}
