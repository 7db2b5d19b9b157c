package io.kvorum.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeDecorator;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeFileDecorator;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.sim.disk.PowerFailures;
import io.kvorum.tck.wal.LogWorkload;
import io.kvorum.wal.chronicle.file.SegmentLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Power failures with segments that Chronicle writes, and with missing syncs. The contract tests cover the other ways of writing. */
@Tag("slow")
final class PageLossTest {
    @Test
    void wal2_wal4_powerLossLeavesAPrefixWithAllThatWasSynced(@TempDir Path directory) throws IOException {
        Path log = Files.createDirectory(directory.resolve("wal"));
        List<WriteAheadLog> crashed = new ArrayList<>();
        PowerFailures.check(seed -> new LogWorkload(seed, 60_000, context -> replay -> {
            // Only releases the mappings; the volume refuses all changes after its crash.
            crashed.forEach(old -> catchThrowable(old::close));
            crashed.clear();
            LogKind kind = context.runtime().random("kind").nextInt(4) == 0 ? LogKind.FILE : LogKind.CHRONICLE;
            WalFactory factory = kind.factory(ignored -> new MappedFiles(context.volume()));
            crashed.add(TestLog.opener(log, factory, TestLog.SEGMENT_BYTES, context.runtime())
                    .open(replay));
            return crashed.get(0);
        }));
        crashed.forEach(WriteAheadLog::close);
        try (var files = Files.walk(log)) {
            assertThat(files).anyMatch(file -> file.endsWith(SegmentLayout.CHRONICLE_TABLE));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {".*cq4", "seg-.*", "FORMAT.*", "SYNCED.*", "simulated"})
    void aMissingSyncIsFound(String unsynced) {
        Predicate<Path> skipped = path -> String.valueOf(path.getFileName()).matches(unsynced);
        Function<WalContext, WalOpener> opener = context -> TestLog.opener(
                context.directory(),
                LogKind.FILE.factory(ignored -> Volumes.withoutSyncs(context.volume(), skipped)),
                TestLog.SEGMENT_BYTES,
                context.runtime());
        assertThatThrownBy(() -> PowerFailures.check(seed -> new LogWorkload(seed, 60_000, opener)))
                .hasMessageMatching("(?s).*(WalCorruptionException|recovered record).*");
    }

    /** Lets Chronicle map real files, and copies them to the simulated volume before each sync. */
    private static final class MappedFiles extends VolumeDecorator {
        private final Set<Path> created = new HashSet<>();

        MappedFiles(Volume simulated) {
            super(simulated);
        }

        @Override
        public String identity(Path path) throws IOException {
            return Volume.local().identity(path);
        }

        @Override
        public void createDirectory(Path directory) throws IOException {
            super.createDirectory(directory);
            if (SegmentLayout.number(directory.getFileName().toString()).isPresent()) {
                Volumes.deleteRecursively(Volume.local(), directory);
                created.add(SegmentLayout.file(Files.createDirectory(directory)));
            }
        }

        @Override
        public VolumeFile open(Path path, Mode mode) throws IOException {
            if (!created.contains(path) || !Files.exists(path)) {
                return super.open(path, mode);
            }
            return new VolumeFileDecorator(Volume.local().open(path, mode)) {
                @Override
                public void sync() throws IOException {
                    try (VolumeFile copy = volume.open(path, Mode.CREATE)) {
                        copy.write(ByteBuffer.wrap(Files.readAllBytes(path)), 0);
                        copy.sync();
                    }
                }
            };
        }
    }
}
