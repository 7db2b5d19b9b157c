package io.kvorum.storage.rocksdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.storage.rocksdb.RocksDbSettings.Compression;
import io.kvorum.tck.ThreadedRuntime;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CompressionTest {
    private static final int ROWS = 300;

    /** As large as a pod, so that no two values share a block. */
    private static final int VALUE_BYTES = 9_000;

    @TempDir
    private Path home;

    /** Incompressible by itself, but nearly the same in all rows. */
    private static Bytes value(int row) {
        byte[] value = new byte[VALUE_BYTES];
        new Random(1).nextBytes(value);
        return Bytes.wrap(ByteBuffer.wrap(value).putInt(row, row).array());
    }

    /** Opens the store, adds rows, and checks those of all sessions. */
    private void session(int number, Compression compression) {
        Config config = Config.builder(RocksDbSettings.KEYS)
                .set(RocksDbSettings.COMPRESSION, compression)
                .build();
        try (ThreadedRuntime runtime = new ThreadedRuntime(home);
                StorageBackend storage = new RocksDbStorageFactory()
                        .create(
                                config,
                                SampleStorage.context(runtime, home.resolve("store"), List.of(SampleStorage.ROWS)))) {
            for (int row = number * ROWS; row < (number + 1) * ROWS; row++) {
                storage.apply(new WriteBatch().put(SampleStorage.ROWS, SampleStorage.key(row), value(row)));
            }
            SampleStorage.flush(storage);
            for (int row = 0; row < (number + 1) * ROWS; row++) {
                assertThat(storage.get(SampleStorage.ROWS, SampleStorage.key(row)))
                        .isEqualTo(value(row));
            }
        }
    }

    @Test
    void zstdCompressesWhatRowsInDifferentBlocksHaveInCommon() {
        session(0, Compression.ZSTD);

        assertThat(StoreFiles.withRows(home).stream()
                        .mapToLong(file -> file.toFile().length())
                        .sum())
                .isBetween(1L, ROWS * VALUE_BYTES / 10L);
    }

    @Test
    void filesStayReadableWhenTheSettingChanges() {
        session(0, Compression.LZ4);
        session(1, Compression.ZSTD);
        session(2, Compression.NONE);
    }
}
