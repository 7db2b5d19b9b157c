package io.kvorum.storage.mapdb;

import static io.kvorum.storage.mapdb.RecordedBatches.META;
import static io.kvorum.storage.mapdb.RecordedBatches.ROWS;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RescuedStorage;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.spi.volume.Volume;
import io.kvorum.storage.mapdb.disk.StorageSettings;
import io.kvorum.storage.mapdb.page.Journal;
import io.kvorum.storage.mapdb.page.Page;
import io.kvorum.storage.mapdb.page.PageStore;
import io.kvorum.tck.FixedStorageContext;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One page of the data file is damaged. No row is outdated, and each missing row is reported. */
@Tag("slow")
final class RescueTest {
    private static final int FIRST_INDEX_PAGE = 8;
    private static final int RECORDS_PER_INDEX_PAGE = 512;

    /** Rows of the records in one index page, and of the leaves at both of its ends. */
    private static final int LOST_ROWS_MAX = RECORDS_PER_INDEX_PAGE + 64;

    private final Map<Keyspace, NavigableMap<Bytes, Bytes>> written =
            Map.of(ROWS, new TreeMap<>(), META, new TreeMap<>());

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anyPageLosesOnlyNearbyRows(boolean defragmented) throws IOException {
        write(1500, defragmented);
        emptyJournal();
        byte[] data = Files.readAllBytes(file(PageStore.DATA));
        for (int page = 0; page < data.length / Page.SIZE; page++) {
            if (!Arrays.equals(data, page * Page.SIZE, (page + 1) * Page.SIZE, new byte[Page.SIZE], 0, Page.SIZE)) {
                assertThat(lostRows(page))
                        .as("page " + page)
                        .isLessThanOrEqualTo(page < FIRST_INDEX_PAGE ? 0 : LOST_ROWS_MAX);
            }
        }
    }

    @Test
    void theSecondIndexSegmentIsFoundWithoutItsLink() throws IOException {
        write(125_000, false);
        emptyJournal();
        assertThat(lostRows(FIRST_INDEX_PAGE)).isBetween(1, LOST_ROWS_MAX);
    }

    @Test
    void aPageIsRestoredFromAnOldJournalRecord() throws IOException {
        write(100, false);
        assertThat(lostRows(FIRST_INDEX_PAGE)).isZero();
    }

    @Test
    void aLostValueFileLosesOnlyItsRows() throws IOException {
        write(0, false);
        try (SimulatedStore store = new SimulatedStore(Volume.local(), directory)) {
            Files.delete(store.valueFiles().get(0));
        }

        assertThat(lostRows(FIRST_INDEX_PAGE)).isOne();
    }

    private void write(int rows, boolean defragmented) {
        Config inTree = Config.builder(StorageSettings.KEYS)
                .set(StorageSettings.VALUE_FILE_THRESHOLD_BYTES, 0L)
                .build();
        try (SimulatedStore store = new SimulatedStore(Volume.local(), directory, inTree)) {
            WriteBatch batch = new WriteBatch();
            // Takes a record of several parts
            put(batch, META, Bytes.utf8("name large"), Bytes.wrap(new byte[70_000]));
            store.storage.apply(batch);
            store.flush();
        }
        try (SimulatedStore store = new SimulatedStore(Volume.local(), directory)) {
            WriteBatch batch = new WriteBatch();
            for (int row = 0; row < rows; row++) {
                put(
                        batch,
                        ROWS,
                        StorageMeasurement.key(row),
                        row % 400 == 1 ? SimulatedStore.value(row) : Bytes.utf8("row".repeat(row % 9)));
            }
            put(batch, META, Bytes.utf8("name in file"), SimulatedStore.value(0));
            put(batch, META, Bytes.utf8("name lookalike"), Bytes.utf8("12345678name\1abc\1def\2ghi"));
            for (int row = 0; row < 200; row++) {
                put(batch, META, Bytes.utf8("name " + row % 20), Bytes.utf8("version " + row));
                Bytes deleted = StorageMeasurement.key(row < 50 ? row : row * 5L);
                batch.delete(ROWS, deleted);
                written.get(ROWS).remove(deleted);
            }
            store.storage.apply(batch);
            store.flush();
            if (defragmented) {
                store.await(store.storage.defragment());
            }
        }
        // A start ends the journal's epoch, so that recovery does not repair the damage
        new SimulatedStore(Volume.local(), directory).close();
    }

    private void put(WriteBatch batch, Keyspace keyspace, Bytes key, Bytes value) {
        batch.put(keyspace, key, value);
        written.get(keyspace).put(key, value);
    }

    private int lostRows(int page) throws IOException {
        flip(page);
        FixedStorageContext context = new FixedStorageContext(
                new SimulatedRuntime(new Simulation(1), "rescue", directory),
                directory,
                RecordedBatches.KEYSPACES,
                1 << 20);
        try (RescuedStorage rescued = new MapDbStorageFactory()
                .rescue(
                        Config.builder(StorageSettings.KEYS).build(),
                        context,
                        (keyspace, key, value) -> value.equals(written.get(META).get(key)))
                .orElseThrow()) {
            return lostRows(rescued, ROWS) + lostRows(rescued, META);
        } finally {
            flip(page);
        }
    }

    private int lostRows(RescuedStorage rescued, Keyspace keyspace) {
        NavigableMap<Bytes, Bytes> expected = written.get(keyspace);
        int lost = expected.size();
        Bytes last = Bytes.EMPTY;
        for (Optional<Bytes> from = Optional.of(last); from.isPresent(); ) {
            try (RowCursor rows = rescued.scan(keyspace, new KeyRange(from.get(), null), false, Integer.MAX_VALUE)) {
                for (Map.Entry<Bytes, Bytes> row : expected.tailMap(from.get()).entrySet()) {
                    assertThat(rows.next() ? Map.entry(rows.key(), rows.value()) : null)
                            .isEqualTo(row);
                    last = row.getKey();
                    lost--;
                }
                assertThat(rows.next()).isFalse();
                break;
            } catch (StorageCorruptionException hole) {
                from = rescued.nextReadableKey(keyspace, last);
            }
        }
        return lost;
    }

    private void flip(long page) throws IOException {
        try (RandomAccessFile data = new RandomAccessFile(file(PageStore.DATA).toFile(), "rw")) {
            data.seek(page * Page.SIZE);
            int first = data.read();
            data.seek(page * Page.SIZE);
            data.write(~first);
        }
    }

    private void emptyJournal() throws IOException {
        Path journal = file(PageStore.JOURNAL);
        Files.write(journal, Arrays.copyOf(Files.readAllBytes(journal), Journal.RECORDS_START));
    }

    private Path file(String name) throws IOException {
        return new Generations(Volume.local(), directory).current().resolve(name);
    }
}
