package io.kvorum.storage.mapdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.storage.mapdb.disk.StorageSettings;
import io.kvorum.tck.FixedStorageContext;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

/** A storage on real files whose background work runs in simulated time, with rows that follow from their numbers. */
final class SimulatedStore implements AutoCloseable {
    static final int VALUE_BYTES = 12_000;

    final Simulation simulation = new Simulation(1);
    final SimulatedRuntime runtime;
    final StorageBackend storage;
    private final Path directory;

    SimulatedStore(Volume files, Path directory) {
        this(files, directory, Config.builder(StorageSettings.KEYS).build());
    }

    SimulatedStore(Volume files, Path directory, Config config) {
        this.directory = directory;
        this.runtime = new SimulatedRuntime(simulation, "store", directory);
        this.storage = new MapDbStorageFactory()
                .create(
                        config,
                        new FixedStorageContext(runtime, directory, RecordedBatches.KEYSPACES, 1 << 20)
                                .withVolume(Volumes.pinned(files, directory)));
    }

    /** Its second half repeats the first, so it compresses to half its size. */
    static Bytes value(long row) {
        byte[] value = new byte[VALUE_BYTES];
        new SplittableRandom(row).nextBytes(value);
        System.arraycopy(value, 0, value, VALUE_BYTES / 2, VALUE_BYTES / 2);
        return Bytes.wrap(value);
    }

    void put(Collection<Long> rows) {
        WriteBatch batch = new WriteBatch();
        rows.forEach(row -> batch.put(RecordedBatches.ROWS, StorageMeasurement.key(row), value(row)));
        storage.apply(batch);
    }

    void delete(Collection<Long> rows) {
        WriteBatch batch = new WriteBatch();
        rows.forEach(row -> batch.delete(RecordedBatches.ROWS, StorageMeasurement.key(row)));
        storage.apply(batch);
    }

    void await(CompletionStage<Void> stage) {
        assertThat(simulation.runUntil(stage.toCompletableFuture()::isDone, Duration.ofMinutes(1)))
                .isTrue();
        stage.toCompletableFuture().join();
    }

    void flush() {
        await(storage.flush());
    }

    /** Lets garbage collection finish. */
    void settle() {
        simulation.runFor(Duration.ofSeconds(3));
    }

    List<Long> rows() {
        return rows(storage.scan(RecordedBatches.ROWS, KeyRange.ALL, false, Integer.MAX_VALUE));
    }

    /** The numbers of the cursor's rows; fails if one has a wrong value. Closes the cursor. */
    static List<Long> rows(RowCursor cursor) {
        List<Long> rows = new ArrayList<>();
        try (cursor) {
            while (cursor.next()) {
                long row = cursor.key().toByteBuffer().getLong();
                assertThat(cursor.value()).isEqualTo(value(row));
                rows.add(row);
            }
        }
        return rows;
    }

    List<Path> valueFiles() throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            return all.filter(path -> path.toString().endsWith(".values"))
                    .sorted()
                    .toList();
        }
    }

    long valueFileBytes() throws IOException {
        return valueFiles().stream().mapToLong(path -> path.toFile().length()).sum();
    }

    @Override
    public void close() {
        storage.close();
    }
}
