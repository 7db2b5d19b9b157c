package io.kvorum.storage.mapdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.storage.mapdb.disk.StorageSettings;
import io.kvorum.storage.mapdb.page.JournaledVolume;
import io.kvorum.storage.mapdb.page.Page;
import io.kvorum.storage.mapdb.page.PageStore;
import io.kvorum.storage.mapdb.tree.Tree;
import io.kvorum.tck.FaultyVolume;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mapdb.DB;
import org.mapdb.DBMaker;

/** The bytes that the B+tree writes after many compactions of a Kubernetes-like workload. The counts do not depend on the machine. */
@Tag("slow")
final class AgingTest {
    private static final int PODS = 3_000;
    private static final int NODES = 250;
    private static final int ROWS_PER_FLUSH = 1_000;
    private static final int FLUSHES_PER_COMPACTION = 7;
    private static final int HISTORY_ROWS = 12_000;

    /** The values alone fill 100 pages. */
    private static final long PAGES_PER_FLUSH_MAX = 180;

    private final FaultyVolume files = new FaultyVolume();
    private final SplittableRandom random = new SplittableRandom(1);
    private final int[] revisions = new int[PODS + NODES];
    private final Queue<Integer> replaced = new ArrayDeque<>();
    private final Queue<Integer> compacted = new PriorityQueue<>();
    private int revision;

    @Test
    void pageWritesAndSizeLevelOff(@TempDir Path directory) {
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            churn(store, 9);
            long size = store.storage.stats().onDisk();
            long earlier = churn(store, 4);
            long later = churn(store, 4);

            assertThat(later).isLessThan(PAGES_PER_FLUSH_MAX).isLessThan(earlier * 105 / 100);
            assertThat(store.storage.stats().onDisk()).isLessThan(size * 115 / 100);
        }
    }

    @Tag("deep")
    @Test
    void aStoreThatAgedUnderMapDbsAllocatorRecovers(@TempDir Path directory) throws IOException {
        new SimulatedStore(files, directory).close();
        assertThat(churnWithMapDbsAllocator(directory, 10)).isGreaterThan(2 * PAGES_PER_FLUSH_MAX);

        long inUse;
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            churn(store, 3);
            assertThat(churn(store, 2)).isLessThan(PAGES_PER_FLUSH_MAX);
            inUse = store.storage.stats().inUse();
        }
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            assertThat(store.storage.stats().inUse()).isEqualTo(inUse);
        }
    }

    @Test
    void isolatedHolesAreFilledOnlyWhileTheDiskIsNearlyFull(@TempDir Path directory) {
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            growthByKilobyteRows(store, 5_000);
            store.delete(
                    LongStream.rangeClosed(1, 1_000).map(i -> 5 * i).boxed().toList());
            assertThat(growthByKilobyteRows(store, 800)).isGreaterThan(700_000);

            files.setFreeBytes(100 << 20);
            store.flush();
            assertThat(growthByKilobyteRows(store, 800)).isLessThan(50_000);
        }
    }

    private long growthByKilobyteRows(SimulatedStore store, int rows) {
        long before = store.storage.stats().onDisk();
        WriteBatch batch = new WriteBatch();
        for (int i = 0; i < rows; i++) {
            put(batch, 1_000);
        }
        store.storage.apply(batch);
        return store.storage.stats().onDisk() - before;
    }

    /** Returns the pages per flush. Each is written twice: to the journal and to the data file. */
    private long churn(SimulatedStore store, int compactions) {
        long before = files.writtenBytes();
        int flushes = compactions * FLUSHES_PER_COMPACTION;
        for (int i = 0; i < flushes; i++) {
            store.storage.apply(nextBatch());
            store.flush();
        }
        return (files.writtenBytes() - before) / (2L * Page.SIZE * flushes);
    }

    /** Writes as older releases do, and returns the pages per flush of the last compaction interval. */
    private long churnWithMapDbsAllocator(Path directory, int compactions) throws IOException {
        StorageSettings settings =
                StorageSettings.of(Config.builder(StorageSettings.KEYS).build());
        try (PageStore pages =
                PageStore.open(files, new Generations(files, directory).current(), settings, damage -> {})) {
            JournaledVolume volume = new JournaledVolume(pages);
            DB database = DBMaker.volumeDB(volume, true).make();
            Tree tree = Tree.open(database, RecordedBatches.ROWS);
            long dirtyPages = 0;
            for (int left = compactions * FLUSHES_PER_COMPACTION; left > 0; left--) {
                WriteBatch batch = nextBatch();
                for (int i = 0; i < batch.size(); i++) {
                    if (batch.value(i) == null) {
                        tree.delete(batch.key(i));
                    } else {
                        tree.put(batch.key(i), batch.value(i));
                    }
                }
                database.commit();
                dirtyPages += left <= FLUSHES_PER_COMPACTION ? volume.dirtyPages() : 0;
                pages.commit(volume.freeze(0));
            }
            return dirtyPages / FLUSHES_PER_COMPACTION;
        }
    }

    /** Updates of random objects, interleaved with a compaction's deletions. A pod's row is as small as a reference to a value file. */
    private WriteBatch nextBatch() {
        while (revision % (ROWS_PER_FLUSH * FLUSHES_PER_COMPACTION) == 0 && replaced.size() > HISTORY_ROWS) {
            compacted.add(replaced.remove());
        }
        WriteBatch batch = new WriteBatch();
        for (int row = 0; row < ROWS_PER_FLUSH; row++) {
            boolean isPod = random.nextInt(9) < 2;
            int object = isPod ? random.nextInt(PODS) : PODS + random.nextInt(NODES);
            put(batch, isPod ? 24 : 510 + object % 20);
            replaced.add(revisions[object]);
            revisions[object] = revision;
            for (int i = 0; i < 6 && !compacted.isEmpty(); i++) {
                batch.delete(RecordedBatches.ROWS, StorageMeasurement.key(compacted.remove()));
            }
        }
        return batch;
    }

    private void put(WriteBatch batch, int valueBytes) {
        batch.put(RecordedBatches.ROWS, StorageMeasurement.key(++revision), Bytes.wrap(new byte[valueBytes]));
    }
}
