package io.kvorum.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.tck.Await;
import io.kvorum.tck.ThreadedRuntime;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDBException;

@Tag("slow")
@EnabledOnOs(OS.LINUX)
@Timeout(value = 180, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class FullDiskTest {
    private static final int ROWS = 3_000;

    private interface Recovery {
        void run(StorageBackend storage, Path otherProgram) throws Exception;
    }

    @Test
    void aFlushThatIsRetriedWhileRocksDbIsStoppedDoesNotKeepItFromResuming(@TempDir Path disk) throws Exception {
        afterAFailedFlush(disk, (storage, otherProgram) -> {
            CompletionStage<Void> flushed = storage.flush();
            Files.delete(otherProgram);

            Await.result(flushed);
        });
    }

    @Test
    void aDefragmentationThatIsRetriedWhileRocksDbIsStoppedDoesNotKeepItFromResuming(@TempDir Path disk)
            throws Exception {
        afterAFailedFlush(disk, (storage, otherProgram) -> {
            Files.delete(otherProgram);

            Await.until(
                    () -> Await.result(storage.defragment().handle((done, failure) -> failure == null)),
                    60,
                    "a successful defragmentation");
        });
    }

    /** RocksDB queues a requested flush despite its error only if the active write buffers are empty. */
    private static void afterAFailedFlush(Path disk, Recovery recovery) throws Exception {
        assumeTrue(
                succeeds("mount", "-t", "tmpfs", "-o", "size=32m", "tmpfs", disk.toString()),
                "may not mount a small file system here");
        try (ThreadedRuntime runtime = new ThreadedRuntime(disk);
                StorageBackend storage = SampleStorage.open(runtime, disk.resolve("store"))) {
            int free = (int) Files.getFileStore(disk).getUsableSpace();
            Path otherProgram = Files.write(disk.resolve("other"), new byte[free - (1 << 20)]);
            WriteBatch moreThanABuffer = new WriteBatch();
            for (int row = 0; row < ROWS; row++) {
                moreThanABuffer.put(SampleStorage.ROWS, SampleStorage.key(row), SampleStorage.value(row));
            }
            storage.apply(moreThanABuffer);
            SampleStorage.name(storage, "starts the flush");
            Await.until(() -> hasBackgroundError((RocksDbStorage) storage), 60, "a failed flush");

            recovery.run(storage, otherProgram);

            assertThat(storage.get(SampleStorage.ROWS, SampleStorage.key(0))).isEqualTo(SampleStorage.value(0));
        } finally {
            assertThat(succeeds("umount", "--lazy", disk.toString())).isTrue();
        }
    }

    private static boolean hasBackgroundError(RocksDbStorage storage) {
        Store store = Objects.requireNonNull(storage.tryHold());
        try {
            return store.database().getAggregatedLongProperty("rocksdb.background-errors") > 0;
        } catch (RocksDBException unknown) {
            throw new AssertionError(unknown);
        } finally {
            store.leave();
        }
    }

    private static boolean succeeds(String... command) throws InterruptedException {
        try {
            return new ProcessBuilder(command).start().waitFor() == 0;
        } catch (IOException missing) {
            return false;
        }
    }
}
