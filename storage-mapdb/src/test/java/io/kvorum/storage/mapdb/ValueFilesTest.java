package io.kvorum.storage.mapdb;

import static io.kvorum.storage.mapdb.RecordedBatches.META;
import static io.kvorum.storage.mapdb.RecordedBatches.ROWS;
import static io.kvorum.storage.mapdb.SimulatedStore.VALUE_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.storage.mapdb.disk.StorageSettings;
import io.kvorum.storage.mapdb.page.JournaledVolume;
import io.kvorum.storage.mapdb.page.PageStore;
import io.kvorum.storage.mapdb.tree.Tree;
import io.kvorum.storage.mapdb.value.ValueFiles;
import io.kvorum.tck.FaultyVolume;
import io.kvorum.tck.FixedStorageContext;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.mapdb.DBMaker;

/** Large values: what they cost on disk, how their space is reclaimed, and what happens when their files fail. */
@Tag("slow")
final class ValueFilesTest {
    private static final Config DISABLED = Config.builder(StorageSettings.KEYS)
            .set(StorageSettings.VALUE_FILE_THRESHOLD_BYTES, 0L)
            .build();

    @TempDir
    Path directory;

    private final FaultyVolume files = new FaultyVolume();

    private static List<Long> range(long from, long count) {
        return LongStream.range(from, from + count).boxed().toList();
    }

    private static List<Long> everyFourth(List<Long> rows, boolean wanted) {
        return rows.stream().filter(row -> (row % 4 == 0) == wanted).toList();
    }

    private long written() {
        return files.writtenBytes();
    }

    @Test
    void valuesAreWrittenOnceAndCompressedButCountInFullForTheQuota() throws IOException {
        long data = 1_000L * VALUE_BYTES;
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            long before = written();
            store.put(range(0, 1_000));
            store.flush();
            assertThat((double) (written() - before) / data).isBetween(0.5, 0.55);
            assertThat((double) store.valueFileBytes() / data).isBetween(0.5, 0.52);
            assertThat((double) store.storage.stats().inUse() / data).isBetween(1.0, 1.02);

            before = written();
            store.await(store.storage.defragment());
            assertThat((double) (written() - before) / data)
                    .as("a rebuild copies no values")
                    .isLessThan(0.05);
        }
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            assertThat(store.rows()).isEqualTo(range(0, 1_000));
            assertThat((double) store.storage.stats().inUse() / data).isBetween(1.0, 1.02);
        }
    }

    @Test
    void anOverwrittenValueDoesNotRewriteItsNeighboursAndItsSpaceReturns() throws IOException {
        try (SimulatedStore store = new SimulatedStore(files, directory, DISABLED)) {
            overwrite(store, range(0, 8));
        }
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            overwrite(store, range(8, 7));
            long before = written();
            overwrite(store, range(16, 1));
            assertThat(written() - before).isLessThan(5L * VALUE_BYTES);

            for (int round = 1; round <= 40; round++) {
                overwrite(
                        store, LongStream.range(0, 100).map(n -> 8 * n).boxed().toList());
                store.settle();
            }
            assertThat(store.valueFileBytes()).isBetween(1L, 6L << 20);
        }
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            assertThat(range(0, 8))
                    .map(name -> store.storage.get(META, Bytes.utf8("name " + name)))
                    .containsExactlyElementsOf(LongStream.of(792, 9, 10, 11, 12, 13, 14, 7)
                            .mapToObj(SimulatedStore::value)
                            .toList());
        }
    }

    /** Puts the values under eight names in a small keyspace. */
    private static void overwrite(SimulatedStore store, List<Long> values) {
        WriteBatch batch = new WriteBatch();
        values.forEach(value -> batch.put(META, Bytes.utf8("name " + value % 8), SimulatedStore.value(value)));
        store.storage.apply(batch);
        store.flush();
    }

    @Test
    void aBatchKeepsItsOrderWhateverTheSizesOfItsValues() {
        Random random = new Random(1);
        WriteBatch batch = new WriteBatch();
        Bytes[] expected = new Bytes[40];
        for (int change = 0; change < 200; change++) {
            int row = random.nextInt(expected.length);
            byte[] value = new byte[random.nextInt(1 << random.nextInt(10, 20))];
            random.nextBytes(value);
            expected[row] = random.nextInt(5) == 0 ? null : Bytes.wrap(value);
            if (expected[row] == null) {
                batch.delete(ROWS, StorageMeasurement.key(row));
            } else {
                batch.put(ROWS, StorageMeasurement.key(row), expected[row]);
            }
        }
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            store.storage.apply(batch);
            store.flush();
        }
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            store.await(store.storage.defragment());
            assertThat(range(0, expected.length))
                    .map(row -> store.storage.get(ROWS, StorageMeasurement.key(row)))
                    .containsExactly(expected);
        }
    }

    @Test
    void aValueThatDoesNotShrinkIsStoredAsItIs() throws IOException {
        byte[] value = new byte[100_000];
        new Random(1).nextBytes(value);
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            store.storage.apply(new WriteBatch().put(ROWS, StorageMeasurement.key(1), Bytes.wrap(value)));
            assertThat(Files.readAllBytes(store.valueFiles().get(0)))
                    .endsWith(value)
                    .hasSizeLessThan(value.length + 64);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void sto10_theNewestFileIsReclaimedWithoutFurtherWrites(int kept) throws IOException {
        byte[] noise = new byte[1 << 20];
        new Random(1).nextBytes(noise);
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            // Only a large store has files above the amount of dead space that is always tolerated.
            ValueFiles values = ((MapDbStorage) store.storage).usable().values();
            int rows = 0;
            do {
                store.storage.apply(new WriteBatch().put(ROWS, StorageMeasurement.key(rows++), Bytes.wrap(noise)));
            } while (values.activeFile().bytes() < 6L << 20);
            store.delete(range(0, rows - kept));
            store.flush();
            store.settle();

            assertThat(store.valueFileBytes() >> 20).isEqualTo(kept);
            assertThat(store.storage.get(ROWS, StorageMeasurement.key(rows - 1)))
                    .isEqualTo(kept == 0 ? null : Bytes.wrap(noise));
        }
    }

    /** Rows are replaced at random, so hardly any file empties by itself. */
    @Test
    void sto10_diskUseAndWritesStayBoundedUnderChurnWithoutDefragmentation() throws IOException {
        int live = 2_000;
        int perRound = 400;
        int rounds = 15;
        List<Long> rows = new ArrayList<>(range(0, live));
        Random random = new Random(1);
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            store.put(rows);
            store.flush();
            long before = written();
            for (int round = 0; round < rounds; round++) {
                Collections.shuffle(rows, random);
                store.delete(rows.subList(0, perRound));
                rows.subList(0, perRound).clear();
                rows.addAll(range(live + (long) round * perRound, perRound));
                store.put(rows.subList(live - perRound, live));
                store.settle();
                assertThat((double) store.valueFileBytes() / (live * VALUE_BYTES))
                        .isLessThan(0.8);
            }
            assertThat((double) (written() - before) / (rounds * perRound * VALUE_BYTES))
                    .isLessThan(1.2);
            assertThat(store.rows()).isEqualTo(rows.stream().sorted().toList());
        }
    }

    @Test
    void sto5_filesStayUntilTheSnapshotsAndCursorsThatNeedThemAreClosed() throws IOException {
        List<Long> first = range(0, 600);
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            store.put(first);
            StorageSnapshot snapshot = store.storage.snapshot();
            RowCursor cursor = store.storage.scan(ROWS, KeyRange.ALL, false, Integer.MAX_VALUE);
            store.await(store.storage.defragment());
            store.delete(first);
            store.settle();
            assertThat(SimulatedStore.rows(cursor)).isEqualTo(first);
            long pinned = store.storage.stats().pinned();
            assertThat(pinned).isGreaterThan(2L << 20);

            store.put(range(1_000, 2_000));
            store.delete(range(1_000, 2_000));
            store.settle();
            assertThat(store.valueFileBytes())
                    .as("files started after the snapshot are not kept")
                    .isLessThan(pinned + (3L << 20));
            assertThat(SimulatedStore.rows(snapshot.scan(ROWS, KeyRange.ALL, false, Integer.MAX_VALUE)))
                    .isEqualTo(first);

            snapshot.close();
            store.settle();
            assertThat(store.storage.stats().pinned()).isZero();
            assertThat(store.valueFileBytes()).isLessThan(1L << 20);
        }
    }

    @Test
    void sto10_defragmentReclaimsDeadRecordsAndAFullDiskCostsOnlyTheAttempt() throws IOException {
        List<Long> rows = range(0, 400);
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            store.put(rows);
            store.delete(everyFourth(rows, false));
            store.flush();
            files.failWriteAfter(100_000);
            assertThatThrownBy(() -> store.await(store.storage.defragment()))
                    .hasMessageContaining("Input/output error");
            assertThat(store.rows()).isEqualTo(everyFourth(rows, true));

            store.await(store.storage.defragment());
            assertThat(store.valueFileBytes()).isLessThan(110L * VALUE_BYTES / 2);
        }
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            assertThat(store.rows()).isEqualTo(everyFourth(rows, true));
        }
    }

    @Test
    void sto9_aFailedBackgroundSyncIsNotRetriedByTheNextFlush() {
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            store.put(range(0, 200));
            files.failNextSync();
            store.settle();
            assertThatThrownBy(store::flush)
                    .isInstanceOf(StorageException.class)
                    .hasMessageContaining("values-1");
        }
    }

    @Test
    void sto8_theScrubFindsADamagedRecordAndASnapshotStillServesTheOthers() throws IOException {
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            store.runtime.onHalt(halt -> assertThat(halt.reason()).contains("1.values is damaged at position 0"));
            store.put(range(0, 10));
            store.simulation.runFor(Duration.ofMinutes(1));
            StorageSnapshot snapshot = store.storage.snapshot();
            try (RandomAccessFile file =
                    new RandomAccessFile(store.valueFiles().get(0).toFile(), "rw")) {
                file.seek(100);
                file.writeLong(0);
            }
            assertThat(store.simulation.runUntil(() -> store.runtime.halted() != null, Duration.ofMinutes(1)))
                    .isTrue();
            assertThatThrownBy(() -> snapshot.get(ROWS, StorageMeasurement.key(0)))
                    .isInstanceOf(StorageCorruptionException.class);
            assertThat(snapshot.get(ROWS, StorageMeasurement.key(1))).isEqualTo(SimulatedStore.value(1));
            snapshot.close();
        }
    }

    @Test
    void sto8_aTruncatedOrMissingFilePreventsAStartButNotAView() throws IOException {
        SimulatedStore store = new SimulatedStore(files, directory);
        store.put(range(0, 200));
        store.flush();
        store.close();
        Path first = store.valueFiles().get(0);
        Files.write(first, new byte[10]);
        assertThatThrownBy(() -> new SimulatedStore(files, directory))
                .isInstanceOf(StorageCorruptionException.class)
                .hasMessageContaining(first + " is damaged at position 10");
        Files.delete(first);
        assertThatThrownBy(() -> new SimulatedStore(files, directory))
                .isInstanceOf(StorageCorruptionException.class)
                .hasMessageContainingAll(first.toString(), "missing");

        store.runtime.onHalt(halt -> assertThat(halt.reason()).contains(first.toString()));
        try (StorageBackend view = new MapDbStorageFactory()
                        .view(DISABLED, new FixedStorageContext(store.runtime, directory, List.of(ROWS), 1 << 20))
                        .orElseThrow();
                StorageSnapshot snapshot = view.snapshot()) {
            assertThatThrownBy(() -> snapshot.get(ROWS, StorageMeasurement.key(0)))
                    .isInstanceOf(StorageCorruptionException.class);
            assertThat(snapshot.get(ROWS, StorageMeasurement.key(199))).isEqualTo(SimulatedStore.value(199));
        }
    }

    @Test
    void sto2_recordsThatWereNotCommittedAreDroppedAtTheNextStart() throws IOException {
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            store.put(range(0, 10));
            store.flush();
            store.put(range(10, 500));
        }
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            assertThat(store.valueFiles()).hasSize(1);
            store.put(range(1_000, 1));
            assertThat(store.rows()).hasSize(11).endsWith(9L, 1_000L);
        }
    }

    @Test
    void aStoreChangesToFormat2WithItsFirstLargeValueAndBackByDefragmenting() throws IOException {
        try (SimulatedStore store = new SimulatedStore(files, directory, DISABLED)) {
            store.put(range(0, 10));
            store.flush();
        }
        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            store.await(store.storage.defragment());
        }
        openAsFormat1();

        try (SimulatedStore store = new SimulatedStore(files, directory)) {
            store.put(range(10, 10));
            store.flush();
            assertThat(store.rows()).isEqualTo(range(0, 20));
        }
        assertThatThrownBy(this::openAsFormat1).hasMessageContaining("needs a later release of Kvorum");

        try (SimulatedStore store = new SimulatedStore(files, directory, DISABLED)) {
            store.put(range(20, 10));
            store.await(store.storage.defragment());
            assertThat(store.valueFiles()).isEmpty();
            assertThat(store.rows()).isEqualTo(range(0, 30));
        }
        openAsFormat1();
    }

    /** Releases without value files do this before they read a row. */
    private void openAsFormat1() throws IOException {
        Path generation = new Generations(files, directory).current();
        try (PageStore pages = PageStore.open(files, generation, StorageSettings.of(DISABLED), damage -> {})) {
            DBMaker.volumeDB(new JournaledVolume(pages), true)
                    .make()
                    .getAllNames()
                    .forEach(Tree::fromStoredName);
        }
    }
}
