package io.kvorum.storage.mapdb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.volume.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A volume with another storage is mounted over an open one. Both would give their first value file the same name. */
final class ReplacedDirectoryTest {
    @Test
    void theOtherStorageStaysIntact(@TempDir Path home) throws IOException {
        Path volume = Files.createDirectory(home.resolve("volume"));
        try (SimulatedStore other = new SimulatedStore(Volume.local(), volume)) {
            other.put(List.of(1L));
            other.flush();
        }
        Path mountPoint = Files.createDirectory(home.resolve("storage"));
        try (SimulatedStore hidden = new SimulatedStore(Volume.local(), mountPoint)) {
            Files.move(mountPoint, home.resolve("hidden"));
            Files.move(volume, mountPoint);
            assertThatThrownBy(() -> {
                        hidden.put(List.of(2L));
                        hidden.flush();
                    })
                    .hasStackTraceContaining("was replaced");
        }

        try (SimulatedStore other = new SimulatedStore(Volume.local(), mountPoint)) {
            assertThat(other.storage.get(RecordedBatches.ROWS, StorageMeasurement.key(1)))
                    .isEqualTo(SimulatedStore.value(1));
        }
    }
}
