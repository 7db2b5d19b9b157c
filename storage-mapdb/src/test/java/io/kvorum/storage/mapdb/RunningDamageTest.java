package io.kvorum.storage.mapdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.storage.mapdb.disk.StorageSettings;
import io.kvorum.storage.mapdb.page.Page;
import io.kvorum.storage.mapdb.page.PageStore;
import io.kvorum.tck.FixedStorageContext;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Somebody writes into the files of a store that is in use. */
@Tag("slow")
final class RunningDamageTest {
    private static final int ROWS = 20_000;
    private static final int VALUE_BYTES = 200;

    @TempDir
    Path directory;

    /** The scrub runs only if a test advances the time; otherwise it could find the damage before the call under test. */
    private final Simulation simulation = new Simulation(1);

    private SimulatedRuntime runtime;
    private StorageBackend storage;

    @BeforeEach
    void fill() {
        open();
        for (int row = 1; row <= ROWS; row += 100) {
            WriteBatch batch = new WriteBatch();
            for (int i = row; i < row + 100; i++) {
                batch.put(RecordedBatches.ROWS, StorageMeasurement.key(i), value(i));
            }
            storage.apply(batch);
        }
        await(storage.flush());
        close();
        // Nothing of it is in memory now
        open();
    }

    @AfterEach
    void close() {
        storage.close();
    }

    private void open() {
        runtime = new SimulatedRuntime(simulation, "store", directory);
        runtime.onHalt(halt -> {});
        storage = open(runtime);
    }

    private void await(CompletionStage<Void> stage) {
        simulation.settle();
        assertThat(stage.toCompletableFuture()).isDone();
        stage.toCompletableFuture().join();
    }

    private StorageBackend open(NodeRuntime on) {
        MapDbStorageFactory factory = new MapDbStorageFactory();
        Config config = Config.builder(factory.configKeys())
                .set(StorageSettings.PAGE_CACHE_BYTES, 1L << 20)
                .set(StorageSettings.SCRUB_BYTES_PER_SECOND, 64L << 10)
                .build();
        return factory.create(config, new FixedStorageContext(on, directory, RecordedBatches.KEYSPACES, 1 << 20));
    }

    private static Bytes value(long row) {
        byte[] value = new byte[VALUE_BYTES];
        new Random(row).nextBytes(value);
        return Bytes.wrap(value);
    }

    @Test
    void sto8_noRowOfAPageThatWasOverwrittenIsServedAndTheNodeIsTold() throws IOException {
        requireRight(storage.get(RecordedBatches.ROWS, StorageMeasurement.key(ROWS / 2)), ROWS / 2);
        overwriteEveryPage(64);
        int refused = 0;
        for (int row = 1; row <= ROWS; row++) {
            try {
                requireRight(storage.get(RecordedBatches.ROWS, StorageMeasurement.key(row)), row);
            } catch (StorageCorruptionException damage) {
                assertThat(damage).hasMessageContaining("gen-1/data is damaged at position ");
                refused++;
            }
        }
        assertThat(refused).isPositive();
        assertThat(runtime.halted().reason()).contains("gen-1/data is damaged at position ");
        assertThatThrownBy(() -> storage.apply(new WriteBatch())).isInstanceOf(StorageException.class);
    }

    @Test
    void sto8_aCursorUnderWayEndsAtTheDamage() throws IOException {
        try (RowCursor rows = storage.scan(RecordedBatches.ROWS, KeyRange.ALL, false, Integer.MAX_VALUE)) {
            assertThat(rows.next()).isTrue();
            overwriteEveryPage(1);
            assertThatThrownBy(() -> requireRightRows(rows)).isInstanceOf(StorageCorruptionException.class);
        }
    }

    @Test
    void sto8_aSnapshotDoesNotCarryDamageAway() throws IOException {
        try (StorageSnapshot snapshot = storage.snapshot();
                RowCursor rows = snapshot.scan(RecordedBatches.ROWS, KeyRange.ALL, false, Integer.MAX_VALUE)) {
            overwriteEveryPage(64);
            assertThatThrownBy(() -> requireRightRows(rows)).isInstanceOf(StorageCorruptionException.class);
        }
        assertThat(runtime.halted().reason()).contains("is damaged at position ");
    }

    @Test
    void sto8_aPageThatIsChangedOrRebuiltGetsNoFreshChecksumOverItsDamage() throws IOException {
        overwriteEveryPage(1);
        assertThatThrownBy(() -> await(storage.defragment())).hasCauseInstanceOf(StorageCorruptionException.class);
        assertThatThrownBy(() ->
                        storage.apply(new WriteBatch().delete(RecordedBatches.ROWS, StorageMeasurement.key(ROWS / 2))))
                .isInstanceOf(StorageCorruptionException.class);
        close();
        assertThatThrownBy(() -> {
                    open();
                    storage.get(RecordedBatches.ROWS, StorageMeasurement.key(ROWS / 2));
                })
                .isInstanceOf(StorageCorruptionException.class);
    }

    @Test
    void sto8_damageThatNobodyReadsIsFoundByTheScrub() throws IOException {
        close();
        SimulatedRuntime simulated = new SimulatedRuntime(simulation, "scrubbed", directory);
        simulated.onHalt(halt -> assertThat(halt.reason()).contains("gen-1/data is damaged at position "));
        try (StorageBackend unread = open(simulated)) {
            simulation.runFor(Duration.ofHours(1));
            assertThat(simulated.halted()).isNull();
            assertThat(simulated.metrics().exposition()).contains("kvorum_storage_scrub");
            overwriteEveryPage(500);
            assertThat(simulation.runUntil(() -> simulated.halted() != null, Duration.ofHours(1)))
                    .isTrue();
            assertThatThrownBy(unread::stats).isInstanceOf(StorageException.class);
        }
    }

    /** Its garbage would cause young collections in an otherwise quiet member. */
    @Test
    void theScrubAllocatesFarLessThanItReads() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        simulation.runFor(Duration.ofSeconds(2));
        long before = threads.getCurrentThreadAllocatedBytes();
        simulation.runFor(Duration.ofSeconds(10));

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(10 * (64L << 10) / 4);
        assertThat(runtime.metrics().exposition()).contains("kvorum_storage_scrubbed_bytes_total " + 12 * (64L << 10));
    }

    @Test
    void sto8_checksumsThatBecameZerosDoNotMakeRowsVanish() throws IOException {
        close();
        try (RandomAccessFile file = new RandomAccessFile(
                directory.resolve("gen-1").resolve(PageStore.CHECKSUMS).toFile(), "rw")) {
            file.write(new byte[(int) file.length()]);
        }
        assertThatThrownBy(() -> {
                    open();
                    storage.get(RecordedBatches.ROWS, StorageMeasurement.key(1));
                })
                .isInstanceOf(StorageCorruptionException.class);
    }

    private static void requireRightRows(RowCursor rows) {
        while (rows.next()) {
            Bytes key = rows.key();
            requireRight(rows.value(), (int)
                    ByteBuffer.wrap(key.array(), key.offset(), key.length()).getLong());
        }
    }

    private static void requireRight(Bytes found, int row) {
        if (!value(row).equals(found)) {
            throw new AssertionError("row " + row + " is served wrong: " + found);
        }
    }

    /** Behind the back of the store: every so many-th page gets other bytes. */
    private void overwriteEveryPage(int distance) throws IOException {
        byte[] other = new byte[Page.SIZE];
        new Random(1).nextBytes(other);
        try (RandomAccessFile file = new RandomAccessFile(
                directory.resolve("gen-1").resolve(PageStore.DATA).toFile(), "rw")) {
            for (long at = 0; at < file.length(); at += (long) distance * Page.SIZE) {
                file.seek(at);
                file.write(other);
            }
        }
    }
}
