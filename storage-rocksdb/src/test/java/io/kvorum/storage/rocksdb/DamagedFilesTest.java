package io.kvorum.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.tck.Await;
import io.kvorum.tck.ThreadedRuntime;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that were damaged, lost or cannot be written: the message names them, and no wrong row is served. */
final class DamagedFilesTest {
    private static final int ROWS = 2_000;

    @TempDir
    private Path home;

    private ThreadedRuntime runtime = new ThreadedRuntime(Path.of("."));

    @BeforeEach
    void fill() {
        runtime = new ThreadedRuntime(home);
        try (StorageBackend storage = open()) {
            SampleStorage.write(storage, 0, ROWS);
            SampleStorage.name(storage, "whole");
            SampleStorage.flush(storage);
        }
    }

    @AfterEach
    void end() {
        runtime.close();
    }

    private StorageBackend open() {
        return SampleStorage.open(runtime, home);
    }

    private Path file(String kind) {
        return StoreFiles.below(home.resolve("gen-1")).stream()
                .filter(file -> String.valueOf(file.getFileName()).startsWith(kind))
                .findFirst()
                .orElseThrow();
    }

    private void assertRefused(String... words) {
        assertThatThrownBy(() -> open().close())
                .isInstanceOf(StorageCorruptionException.class)
                .satisfies(refused -> assertThat(refused.getMessage()).contains(words));
    }

    @Test
    void sto8_aDamagedBlockIsNamedAndEndsTheMember() {
        StoreFiles.damageLargest(home);
        try (StorageBackend storage = open()) {
            assertThatThrownBy(() -> {
                        for (int row = 0; row < ROWS; row++) {
                            assertThat(storage.get(SampleStorage.ROWS, SampleStorage.key(row)))
                                    .isEqualTo(SampleStorage.value(row));
                        }
                    })
                    .isInstanceOf(StorageCorruptionException.class)
                    .hasMessageContaining("checksum mismatch")
                    .hasMessageContaining("gen-1/")
                    .hasMessageContaining(".sst offset ");
            assertThat(runtime.haltReason()).contains(".sst offset ");
            assertThatThrownBy(() -> SampleStorage.name(storage, "later")).isInstanceOf(StorageException.class);
        }
    }

    @Test
    void sto8_getAllReportsADamagedBlockInsteadOfSkippingItsRows() {
        StoreFiles.damageLargest(home);
        List<Bytes> keys =
                LongStream.range(0, ROWS).mapToObj(SampleStorage::key).toList();
        try (StorageBackend storage = open()) {
            assertThatThrownBy(() -> storage.getAll(SampleStorage.ROWS, keys, (key, value) -> {}))
                    .isInstanceOf(StorageCorruptionException.class)
                    .hasMessageContaining(".sst offset ");
            assertThat(runtime.haltReason()).contains(".sst offset ");
        }
    }

    @Test
    void sto8_theScrubGetsPastARowThatExceedsItsRate() {
        Simulation simulation = new Simulation(1);
        SimulatedRuntime simulated = new SimulatedRuntime(simulation, "scrubbed", home);
        int large = 5 << 20;
        try (StorageBackend unread = SampleStorage.open(simulated, home.resolve("large"))) {
            unread.apply(new WriteBatch()
                    .put(SampleStorage.FACTS, Bytes.utf8("a"), Bytes.wrap(new byte[large]))
                    .put(SampleStorage.FACTS, Bytes.utf8("b"), Bytes.wrap(new byte[7])));
            simulation.runFor(Duration.ofMinutes(1));
            assertThat(simulated.metrics().count("kvorum_storage_scrubbed_bytes_total") % (large + 1))
                    .as("bytes of the small row")
                    .isPositive();
        }
    }

    @Test
    void sto8_damageThatNobodyReadsIsFoundByTheScrub() {
        Simulation simulation = new Simulation(1);
        SimulatedRuntime simulated = new SimulatedRuntime(simulation, "scrubbed", home);
        simulated.onHalt(halt -> assertThat(halt.reason()).contains(".sst offset "));
        try (StorageBackend unread = SampleStorage.open(simulated, home)) {
            simulation.runFor(Duration.ofMinutes(2));
            assertThat(simulated.halted()).isNull();
            assertThat(simulated.metrics().count("kvorum_storage_scrubbed_bytes_total"))
                    .as("more than one round")
                    .isGreaterThan(2L * ROWS * 1_000);
            StoreFiles.damageRows(home);
            assertThat(simulation.runUntil(() -> simulated.halted() != null, Duration.ofMinutes(2)))
                    .isTrue();
            assertThatThrownBy(unread::stats).isInstanceOf(StorageException.class);
        }
    }

    @Test
    void sto8_lostFilesAreNamed() throws IOException {
        Path rows = StoreFiles.withRows(home).get(0);
        Path aside = home.resolve("aside");
        Files.move(rows, aside);
        assertRefused(String.valueOf(rows.getFileName()));
        Files.move(aside, rows);

        Path manifest = file("MANIFEST");
        Files.move(manifest, aside);
        assertRefused(String.valueOf(manifest.getFileName()));
        Files.move(aside, manifest);

        Path current = file("CURRENT");
        Files.move(current, aside);
        assertRefused("gen-1/CURRENT");
        Files.move(aside, current);

        Files.move(home.resolve("CURRENT"), aside);
        assertRefused(home.resolve("CURRENT") + " is missing, but gen-1 contains data");
        Files.writeString(home.resolve("CURRENT"), "gen-");
        assertRefused(home.resolve("CURRENT") + " does not name a store");
        Files.writeString(home.resolve("CURRENT"), "gen-7\n");
        assertRefused(home.resolve("CURRENT") + " names gen-7, which is missing");
        Files.move(aside, home.resolve("CURRENT"), StandardCopyOption.REPLACE_EXISTING);

        try (StorageBackend storage = open()) {
            assertThat(storage.get(SampleStorage.FACTS, SampleStorage.NAME)).isEqualTo(Bytes.utf8("whole"));
        }
    }

    @Test
    void sto8_shortenedAndChangedFilesAreRefused() throws IOException {
        Path rows = StoreFiles.withRows(home).get(0);
        byte[] whole = Files.readAllBytes(rows);
        try (RandomAccessFile file = new RandomAccessFile(rows.toFile(), "rw")) {
            file.setLength(file.length() / 2);
        }
        assertRefused(String.valueOf(rows.getFileName()));
        Files.write(rows, whole);
        Path manifest = file("MANIFEST");
        byte[] changed = Files.readAllBytes(manifest);
        changed[changed.length / 2] ^= 1;
        Files.write(manifest, changed);
        assertRefused("MANIFEST");
    }

    /** There is no CURRENT yet, and no mark of use. */
    @Test
    void aFirstStartThatWasCutShortBeginsAnew() throws IOException {
        Files.delete(home.resolve("CURRENT"));
        Files.delete(file("kvorum.used"));
        try (StorageBackend storage = open()) {
            assertThat(storage.get(SampleStorage.FACTS, SampleStorage.NAME)).isNull();
        }
    }

    /** Its threads find out, and an idle member would not ask them. */
    @Test
    void sto9_filesThatCannotBeWrittenEndTheMember() {
        try (StorageBackend storage = open()) {
            StoreFiles.delete(home.resolve("gen-1"));
            WriteBatch large = new WriteBatch();
            for (int row = ROWS; row < ROWS + 2_500; row++) {
                large.put(SampleStorage.ROWS, SampleStorage.key(row), SampleStorage.value(row));
            }
            storage.apply(large);
            // This one finds the buffer full, and has it written
            try {
                SampleStorage.name(storage, "next");
            } catch (StorageException told) {
                assertThat(told).hasMessageContaining("cannot write a batch");
            }
            Await.until(() -> runtime.haltReason() != null, 60, "the member is halted");
            assertThatThrownBy(storage::stats).isInstanceOf(StorageException.class);
        }
    }
}
