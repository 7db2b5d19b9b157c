package io.kvorum.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeFullException;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.spi.wal.WalCorruptionException;
import io.kvorum.tck.DirectoryCopy;
import io.kvorum.tck.FaultyVolume;
import io.kvorum.wal.chronicle.file.SegmentLayout;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Recovery tells a lost segment from one whose creation was interrupted (WAL-5). */
final class LostSegmentTest {
    @TempDir
    private Path temporary;

    private Path directory() {
        return temporary.resolve("wal");
    }

    private Path checkpoint() {
        return directory().resolve("SYNCED");
    }

    @ParameterizedTest
    @EnumSource(LogKind.class)
    void wal5_aDeletedNewestSegmentIsRefusedAtEveryStart(LogKind kind) throws IOException {
        try (TestLog log = TestLog.open(directory(), kind)) {
            log.append("a").sync().fillSegment().sync();
        }
        Path newest = newestSegment();
        Volumes.deleteRecursively(Volume.local(), newest);

        assertRefused(newest);
        assertRefused(newest);
    }

    @Test
    void wal5_aLogWithoutAnySegmentIsNotTakenForANewOne() throws IOException {
        write("a");
        Path only = newestSegment();
        Volumes.deleteRecursively(Volume.local(), only);

        assertRefused(only);
    }

    @ParameterizedTest
    @EnumSource(LogKind.class)
    void wal4_aCrashAtAnyStepOfCreatingASegmentIsRecovered(LogKind kind) throws IOException {
        write("a");
        List<Path> crashes = new ArrayList<>();
        Volume real = Volume.local();
        Volume copying = (Volume) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {Volume.class}, (proxy, method, arguments) -> {
                    synchronized (crashes) {
                        try {
                            Object result = method.invoke(real, arguments);
                            crashes.add(DirectoryCopy.of(directory()));
                            return result;
                        } catch (InvocationTargetException failure) {
                            throw failure.getCause();
                        }
                    }
                });
        try (TestLog log = TestLog.open(
                directory(), kind.factory(ignored -> copying), TestLog.SEGMENT_BYTES, (lsn, type, payload) -> {})) {
            log.append("b");
        }

        assertThat(crashes).hasSizeGreaterThan(8);
        for (Path crash : crashes) {
            try (TestLog log = TestLog.open(crash, kind)) {
                assertThat(log.replayed()).isIn(List.of("a"), List.of("a", "b"));
            }
        }
    }

    @Test
    void wal5_aLogOfAnEarlierReleaseOpensAndIsProtectedFromThenOn() throws IOException {
        write("a");
        write("b");
        Files.deleteIfExists(checkpoint());

        assertReplays("a", "b");

        Path newest = newestSegment();
        Files.write(SegmentLayout.file(newest), new byte[0]);
        assertRefused(newest);
    }

    /** An earlier release appends and releases segments without updating the checkpoint. */
    @Test
    void wal4_aCheckpointThatNamesAReleasedSegmentIsAccepted() throws IOException {
        write("a");
        Path released = newestSegment();
        byte[] stale = Files.readAllBytes(checkpoint());
        write("b");
        Volumes.deleteRecursively(Volume.local(), released);
        Files.write(checkpoint(), stale);

        assertReplays("b");
    }

    @Test
    void wal5_aDamagedCheckpointIsRefused() throws IOException {
        write("a");
        byte[] content = Files.readAllBytes(checkpoint());

        SegmentEditor.flip(checkpoint(), 9);
        assertRefused(checkpoint());
        Files.write(checkpoint(), new byte[content.length]);
        assertRefused(checkpoint());
        Files.write(checkpoint(), new byte[0]);
        assertRefused(checkpoint());
    }

    @Test
    void wal8_aFullDiskOnlyPostponesTheCheckpoint() throws IOException {
        write("a");
        Files.deleteIfExists(checkpoint());
        AtomicBoolean full = new AtomicBoolean(true);
        Volume files = new FaultyVolume() {
            @Override
            protected synchronized void write(Path path, VolumeFile file, ByteBuffer source, long position)
                    throws IOException {
                if (full.get() && directory().equals(path.getParent())) {
                    throw new VolumeFullException("No space left on device");
                }
                file.write(source, position);
            }
        };

        try (TestLog log = TestLog.open(directory(), files)) {
            log.append("b").sync();
            assertThat(checkpoint()).doesNotExist();
            full.set(false);
            log.append("c").sync();
        }

        Path newest = newestSegment();
        Files.write(SegmentLayout.file(newest), new byte[0]);
        assertRefused(newest);
    }

    @Test
    void onlyTheFirstSyncOfASegmentWritesTheCheckpoint() throws IOException {
        try (TestLog log = TestLog.open(directory())) {
            log.append("a").sync();
            byte[] first = Files.readAllBytes(checkpoint());
            log.append("b").sync();
            assertThat(checkpoint()).hasBinaryContent(first);
        }
    }

    private void write(String record) {
        try (TestLog log = TestLog.open(directory())) {
            log.append(record).sync();
        }
    }

    private Path newestSegment() {
        List<Path> segments = new SegmentEditor(directory()).segments();
        return segments.get(segments.size() - 1);
    }

    private void assertReplays(String... expected) {
        try (TestLog log = TestLog.open(directory())) {
            assertThat(log.replayed()).containsExactly(expected);
        }
    }

    private void assertRefused(Path named) {
        assertThatThrownBy(() -> TestLog.open(directory()).close())
                .isInstanceOf(WalCorruptionException.class)
                .hasMessageContaining(named.toString());
    }
}
