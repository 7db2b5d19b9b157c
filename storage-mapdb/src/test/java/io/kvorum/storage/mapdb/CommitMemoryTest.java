package io.kvorum.storage.mapdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.volume.Volume;
import io.kvorum.storage.mapdb.disk.StorageSettings;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryMXBean;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class CommitMemoryTest {
    private static final long ROWS = 2_000;

    @Test
    void aFinishedCommitReleasesItsPages(@TempDir Path directory) {
        Config config = Config.builder(StorageSettings.KEYS)
                .set(StorageSettings.VALUE_FILE_THRESHOLD_BYTES, 0L)
                .set(StorageSettings.UNCOMMITTED_BYTES_MAX, 256L << 20)
                .build();
        try (SimulatedStore store = new SimulatedStore(Volume.local(), directory, config)) {
            store.put(LongStream.range(0, ROWS).boxed().toList());
            long before = liveHeap();

            store.flush();

            assertThat(before - liveHeap()).isGreaterThan(ROWS * SimulatedStore.VALUE_BYTES / 4);
        }
    }

    private static long liveHeap() {
        MemoryMXBean memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }
}
