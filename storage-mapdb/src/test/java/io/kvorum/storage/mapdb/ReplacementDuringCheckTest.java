package io.kvorum.storage.mapdb;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.storage.StoredRows;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeFileDecorator;
import io.kvorum.storage.mapdb.disk.StorageSettings;
import io.kvorum.tck.FaultyVolume;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ReplacementDuringCheckTest {
    /** The scrub must not be the first to read. */
    private static final Config WITHOUT_SCRUB = Config.builder(StorageSettings.KEYS)
            .set(StorageSettings.SCRUB_BYTES_PER_SECOND, 0L)
            .build();

    private final Queue<Runnable> beforeNextRead = new ArrayDeque<>();
    private final FaultyVolume files = new FaultyVolume() {
        @Override
        public VolumeFile open(Path path, Mode mode) throws IOException {
            return new VolumeFileDecorator(super.open(path, mode)) {
                @Override
                public boolean read(ByteBuffer target, long position) throws IOException {
                    if (!beforeNextRead.isEmpty()) {
                        beforeNextRead.remove().run();
                    }
                    return super.read(target, position);
                }
            };
        }
    };

    @Test
    void aStoreThatIsReplacedWhileItsUnusedSpaceIsMeasuredIsNotReportedAsDamaged(@TempDir Path directory) {
        try (SimulatedStore store = new SimulatedStore(files, directory, WITHOUT_SCRUB)) {
            beforeNextRead.add(() -> store.storage.replaceAll(new StoredRows(store.storage, List.of())));

            store.settle();

            assertThat(beforeNextRead).isEmpty();
            store.put(List.of(1L));
            assertThat(store.rows()).containsExactly(1L);
        }
    }
}
