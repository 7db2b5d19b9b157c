package io.kvorum.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.Keyspace.KeyShape;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.tck.Await;
import io.kvorum.tck.ThreadedRuntime;
import io.kvorum.tck.sim.RecordedMetrics;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDBException;

/** What the contract leaves open: native memory, the lock, and looking at rows that nobody uses. */
@Tag("slow")
final class RocksDbStorageTest {
    @TempDir
    private Path home;

    private ThreadedRuntime runtime = new ThreadedRuntime(Path.of("."));

    @BeforeEach
    void begin() {
        runtime = new ThreadedRuntime(home);
    }

    @AfterEach
    void end() {
        runtime.close();
    }

    private StorageBackend open() {
        return SampleStorage.open(runtime, home.resolve("store"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"apply", "flush", "defragment", "image", "close"})
    void aDirectoryThatHidesTheStoreIsLeftUnchanged(String operation) throws IOException {
        Path other = home.resolve("store/gen-1");
        try (StorageBackend storage = open()) {
            SampleStorage.write(storage, 0, 100);
            // As with a mount, open files stay usable while their paths lead elsewhere.
            Files.move(home.resolve("store"), home.resolve("hidden"));
            Files.writeString(Files.createDirectories(other).resolve("000002.sst"), "other data");

            ThrowingCallable write = Map.<String, ThrowingCallable>of(
                            "apply", () -> SampleStorage.write(storage, 100, 10_000),
                            "flush", () -> SampleStorage.flush(storage),
                            "defragment", () -> Await.result(storage.defragment()),
                            "image", () -> storage.images().orElseThrow().open())
                    .get(operation);
            if (write != null) {
                assertThatThrownBy(write).hasMessageContaining("replaced");
            }
        }
        assertThat(home.resolve("store").toFile().list()).containsExactly("gen-1");
        assertThat(other.toFile().list()).containsExactly("000002.sst");
    }

    @Test
    void deletedRowsThatASnapshotKeepsCountAsPinned() {
        try (StorageBackend storage = open()) {
            SampleStorage.write(storage, 0, 1_000);
            SampleStorage.flush(storage);
            StorageSnapshot snapshot = storage.snapshot();
            WriteBatch deletions = new WriteBatch();
            for (int row = 0; row < 1_000; row++) {
                deletions.delete(SampleStorage.ROWS, SampleStorage.key(row));
            }
            storage.apply(deletions);
            SampleStorage.flush(storage);
            Await.result(storage.defragment());

            assertThat(storage.stats().pinned()).isGreaterThan(900_000);
            snapshot.close();
            assertThat(storage.stats().pinned()).isLessThan(100_000);
        }
    }

    @Test
    void aSnapshotCanBeClosedWhileAnotherThreadReadsIt() {
        try (StorageBackend storage = open()) {
            for (int round = 0; round < 1_000; round++) {
                SampleStorage.name(storage, "before");
                StorageSnapshot snapshot = storage.snapshot();
                SampleStorage.name(storage, "after");
                CompletableFuture<Void> reading = new CompletableFuture<>();
                CompletableFuture<Void> reader = CompletableFuture.runAsync(
                        () -> assertThatThrownBy(() -> {
                                    reading.complete(null);
                                    while (Bytes.utf8("before")
                                            .equals(snapshot.get(SampleStorage.FACTS, SampleStorage.NAME))) {
                                        Thread.onSpinWait();
                                    }
                                })
                                .hasMessage("the snapshot is closed"),
                        task -> new Thread(task).start());
                Await.result(reading);
                snapshot.close();
                Await.result(reader);
            }
        }
    }

    @Test
    void whatIsStillOpenAtTheEndIsRefusedAndDoesNotKeepTheFiles() {
        StorageBackend storage = open();
        SampleStorage.write(storage, 0, 100);
        SampleStorage.flush(storage);
        RowCursor cursor = storage.scan(SampleStorage.ROWS, KeyRange.ALL, false, 100);
        assertThat(cursor.next()).isTrue();
        StorageSnapshot snapshot = storage.snapshot();
        RowCursor ofSnapshot = snapshot.scan(SampleStorage.ROWS, KeyRange.ALL, true, 100);
        assertThat(ofSnapshot.next()).isTrue();
        StorageSnapshot closedBefore = storage.snapshot();
        RowCursor left = closedBefore.scan(SampleStorage.ROWS, KeyRange.ALL, false, 100);
        closedBefore.close();
        assertThat(left.next()).isTrue();
        storage.close();
        assertThatThrownBy(cursor::next).isInstanceOf(StorageException.class);
        assertThatThrownBy(ofSnapshot::next).isInstanceOf(StorageException.class);
        assertThatThrownBy(left::next).isInstanceOf(StorageException.class);
        assertThatThrownBy(() -> snapshot.get(SampleStorage.ROWS, SampleStorage.key(1)))
                .isInstanceOf(StorageException.class);
        assertThatThrownBy(() -> storage.get(SampleStorage.ROWS, SampleStorage.key(1)))
                .isInstanceOf(StorageException.class);
        assertThatThrownBy(storage::stats).isInstanceOf(StorageException.class);
        // What was read stays
        assertThat(cursor.value()).isEqualTo(SampleStorage.value(0));
        try (StorageBackend again = open()) {
            assertThat(again.get(SampleStorage.ROWS, SampleStorage.key(99))).isEqualTo(SampleStorage.value(99));
            snapshot.close();
            ofSnapshot.close();
            cursor.close();
            cursor.close();
            left.close();
        }
    }

    @Test
    void aStoreThatWasReplacedIsDeletedWhenItsLastReaderEnds() {
        try (StorageBackend storage = open()) {
            SampleStorage.write(storage, 0, 100);
            StorageSnapshot snapshot = storage.snapshot();
            storage.replaceAll(new NoRows());
            assertThat(storage.get(SampleStorage.ROWS, SampleStorage.key(1))).isNull();
            assertThat(snapshot.get(SampleStorage.ROWS, SampleStorage.key(1))).isEqualTo(SampleStorage.value(1));
            assertThat(home.resolve("store/gen-1")).exists();
            snapshot.close();
            Await.until(() -> !Files.exists(home.resolve("store/gen-1")), 60, "the old store is deleted");
        }
    }

    @Test
    void aDirectoryServesOneStorageAtATime() {
        try (StorageBackend storage = open()) {
            SampleStorage.name(storage, "first");
            assertThatThrownBy(this::open)
                    .isInstanceOf(ComponentException.class)
                    .hasMessageContaining(home.resolve("store") + ": ")
                    .hasMessageContaining("LOCK");
            assertThat(storage.get(SampleStorage.FACTS, SampleStorage.NAME)).isEqualTo(Bytes.utf8("first"));
        }
    }

    @Test
    void aKeyspaceOfAnotherFormIsRefused() {
        open().close();
        Keyspace other = new Keyspace("facts", KeyShape.upTo(99), Keyspace.SizeClass.SMALL);
        assertThatThrownBy(() -> new RocksDbStorageFactory()
                        .create(
                                SampleStorage.config(),
                                SampleStorage.context(runtime, home.resolve("store"), List.of(other))))
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("has the layout facts-1-64-SMALL, but facts-1-99-SMALL is required");
    }

    /** Without a flush: the buffers are written to files by themselves. */
    @Test
    void memoryOutsideOfTheHeapIsBoundedAndShown() {
        RecordedMetrics metrics = (RecordedMetrics) runtime.metrics();
        try (StorageBackend storage = open()) {
            for (int row = 0; row < 30_000; row += 1_000) {
                SampleStorage.write(storage, row, row + 1_000);
                assertThat(metrics.gauge("kvorum_storage_write_buffer_bytes")).isBetween(1.0, 8.0 * (1 << 20));
            }
            for (int row = 0; row < 30_000; row += 10) {
                assertThat(storage.get(SampleStorage.ROWS, SampleStorage.key(row)))
                        .isNotNull();
            }
            assertThat(metrics.gauge("kvorum_storage_block_cache_bytes")).isBetween(1.0, 1.5 * (1 << 20));
        }
        assertThat(metrics.gauge("kvorum_storage_block_cache_bytes")).isZero();
    }

    /** The quota has to see it without a call of defragment. */
    @Test
    void deletedRowsAreNotInUseOnceThatIsFlushed() throws RocksDBException {
        try (StorageBackend storage = open()) {
            assertThat(storage.stats().inUse()).isLessThan(100_000);
            SampleStorage.write(storage, 0, 4_000);
            assertThat(inUseWhileIdle(storage)).isBetween(3_500_000L, 6_000_000L);
            SampleStorage.flush(storage);
            assertThat(inUseWhileIdle(storage)).isBetween(3_500_000L, 6_000_000L);
            WriteBatch deletions = new WriteBatch();
            for (int row = 0; row < 3_000; row++) {
                deletions.delete(SampleStorage.ROWS, SampleStorage.key(row));
            }
            storage.apply(deletions);
            SampleStorage.flush(storage);
            assertThat(inUseWhileIdle(storage)).isBetween(500_000L, 2_000_000L);
        }
    }

    /** The statistics are read in several steps, so a background flush that ends between two of them is counted twice. */
    private static long inUseWhileIdle(StorageBackend storage) throws RocksDBException {
        Store store = ((RocksDbStorage) storage).hold();
        try {
            store.database().pauseBackgroundWork();
            try {
                return storage.stats().inUse();
            } finally {
                store.database().continueBackgroundWork();
            }
        } finally {
            store.leave();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"store", "link"})
    void lookingAtRowsChangesNoFile(String directory) throws IOException {
        try (StorageBackend storage = open()) {
            SampleStorage.write(storage, 0, 500);
            SampleStorage.name(storage, "theirs");
            SampleStorage.flush(storage);
        }
        Files.createSymbolicLink(home.resolve("link"), home.resolve("store"));
        Map<String, String> before = files(home.resolve("store"));
        try (StorageBackend view = new RocksDbStorageFactory()
                .view(
                        SampleStorage.config(),
                        SampleStorage.context(
                                runtime, home.resolve(directory), List.of(SampleStorage.ROWS, SampleStorage.FACTS)))
                .orElseThrow()) {
            assertThat(view.get(SampleStorage.FACTS, SampleStorage.NAME)).isEqualTo(Bytes.utf8("theirs"));
            SampleStorage.name(view, "mine");
            SampleStorage.write(view, 500, 600);
            SampleStorage.flush(view);
            Await.result(view.defragment());
            assertThat(view.get(SampleStorage.ROWS, SampleStorage.key(3))).isEqualTo(SampleStorage.value(3));
            assertThat(view.get(SampleStorage.FACTS, SampleStorage.NAME)).isEqualTo(Bytes.utf8("mine"));
        }
        assertThat(files(home.resolve("store"))).isEqualTo(before);
        try (StorageBackend storage = open()) {
            assertThat(storage.get(SampleStorage.FACTS, SampleStorage.NAME)).isEqualTo(Bytes.utf8("theirs"));
        }
    }

    private static Map<String, String> files(Path directory) throws IOException {
        Map<String, String> contents = new TreeMap<>();
        for (Path path : StoreFiles.below(directory)) {
            contents.put(
                    directory.relativize(path).toString(),
                    Files.isRegularFile(path) ? HexFormat.of().formatHex(Files.readAllBytes(path)) : "");
        }
        return contents;
    }

    private static final class NoRows implements SortedRows {
        @Override
        public boolean next() {
            return false;
        }

        @Override
        public Keyspace keyspace() {
            throw new IllegalStateException("there is no row");
        }

        @Override
        public Bytes key() {
            throw new IllegalStateException("there is no row");
        }

        @Override
        public Bytes value() {
            throw new IllegalStateException("there is no row");
        }
    }
}
