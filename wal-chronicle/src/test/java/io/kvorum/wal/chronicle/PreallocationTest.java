package io.kvorum.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.tck.FaultyVolume;
import io.kvorum.wal.chronicle.file.SegmentLayout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which segments are filled with zeros before use. */
final class PreallocationTest {
    private static final int SEGMENTS = 8;

    @TempDir
    Path directory;

    @ParameterizedTest(name = "{0} bytes per record, {1} per sync, {2} GiB free")
    @CsvSource({"12000, 10, 3, false", "12000, 10, 1, true", "12000, 1, 3, true", "300, 400, 3, true"})
    void onlyBulkWritesOnARoomyDiskSkipPreallocation(int recordBytes, int perSync, long free, boolean preallocated) {
        AtomicInteger allocations = new AtomicInteger();
        FaultyVolume files = new FaultyVolume() {
            @Override
            protected synchronized void write(Path path, VolumeFile file, ByteBuffer source, long position)
                    throws IOException {
                if (position + source.remaining() == TestLog.SEGMENT_BYTES
                        && path.endsWith(SegmentLayout.SEGMENT_FILE)) {
                    allocations.incrementAndGet();
                }
                file.write(source, position);
            }
        };
        files.setFreeBytes(free << 30);
        int records = (int) (SEGMENTS * TestLog.SEGMENT_BYTES / recordBytes);
        try (TestLog log = TestLog.open(directory.resolve("wal"), Volumes.withoutSyncs(files, path -> true))) {
            for (int i = 1; i <= records; i++) {
                log.log().append((byte) 1, Bytes.wrap(new byte[recordBytes]));
                if (i % perSync == 0) {
                    log.sync();
                }
            }
            log.sync();
        }
        if (preallocated) {
            assertThat(allocations).hasValueGreaterThanOrEqualTo(SEGMENTS);
        } else {
            assertThat(allocations).as("the first segment and its spare").hasValueBetween(1, 2);
        }
        try (TestLog log = TestLog.open(directory.resolve("wal"))) {
            assertThat(log.replayed()).hasSize(records);
        }
    }

    @Test
    void restartsDoNotAccumulatePreallocatedSpace() throws IOException {
        int starts = 12;
        for (int start = 0; start < starts; start++) {
            try (TestLog log = TestLog.open(directory.resolve("wal"))) {
                assertThat(log.replayed()).hasSize(start);
                log.append("record").sync();
            }
        }
        try (Stream<Path> files = Files.walk(directory)) {
            assertThat(files.mapToLong(file -> file.toFile().length()).sum())
                    .isLessThan(starts * TestLog.SEGMENT_BYTES / 2);
        }
    }
}
