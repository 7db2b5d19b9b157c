package io.kvorum.wal.chronicle.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeFullException;
import io.kvorum.tck.FaultyVolume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.BiPredicate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** When Chronicle writes a guarded segment, and how system calls take over. Only Chronicle updates the file's header. */
final class GuardedAppenderTest {
    private static final int SEGMENT_BYTES = 1 << 20;
    private static final int PAGE_BYTES = 4096;
    private static final long LOW_BYTES = 32 << 20;
    private static final long CHECK_NANOS = 10_000_000;

    @TempDir
    Path directory;

    private final List<String> appended = new ArrayList<>();
    private long now;
    private BiPredicate<Path, Long> overQuota = (path, position) -> false;
    private final FaultyVolume files = new FaultyVolume() {
        @Override
        protected synchronized void write(Path path, VolumeFile file, ByteBuffer source, long position)
                throws IOException {
            if (overQuota.test(path, position)) {
                throw new VolumeFullException("Disk quota exceeded");
            }
            super.write(path, file, source, position);
        }
    };

    @Test
    void systemCallsWriteTheRestOfTheSegmentOnceSpaceIsLow() throws IOException {
        try (SegmentAppender appender = prepare()) {
            assertThat(isMapped(appender, "odd")).isTrue();
            files.setFreeBytes(LOW_BYTES);
            now += CHECK_NANOS - 1;
            assertThat(isMapped(appender, "before the next check")).isTrue();
            now++;
            assertThat(isMapped(appender, "while space is low")).isFalse();
            files.setFreeBytes(Long.MAX_VALUE);
            assertThat(isMapped(appender, "afterwards")).isFalse();
        }
        assertThat(documents()).isEqualTo(appended);
    }

    @Test
    void aSegmentThatIsPreparedWhileSpaceIsLowIsNeverMapped() throws IOException {
        files.setFreeBytes(LOW_BYTES);
        try (SegmentAppender appender = prepare(Writing.GUARDED.appender(files, directory, SEGMENT_BYTES))) {
            append(appender, "record");
        }
        assertThat(directory.resolve(SegmentLayout.CHRONICLE_TABLE)).doesNotExist();
        assertThat(documents()).isEqualTo(appended);
    }

    @ParameterizedTest
    @ValueSource(strings = {SegmentLayout.SEGMENT_FILE, SegmentLayout.CHRONICLE_TABLE})
    void aFirstPageThatCannotBeReservedIsNotWrittenThroughTheMapping(String name) throws IOException {
        try (SegmentAppender appender = prepare()) {
            append(appender, "x".repeat(2 * PAGE_BYTES));
            now += CHECK_NANOS;
            overQuota = (path, position) -> path.endsWith(name) && position < PAGE_BYTES;
            assertThat(isMapped(appender, "over the quota")).isFalse();
        }
        assertThat(documents()).isEqualTo(appended);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRecordThatFindsNoSpaceIsRefusedAndLeavesNoTrace(boolean flushed) throws IOException {
        try (SegmentAppender appender = prepare()) {
            append(appender, "x".repeat(PAGE_BYTES));
            if (flushed) {
                appender.flush();
            }
            overQuota = (path, position) -> position >= PAGE_BYTES;
            assertThatThrownBy(() -> append(appender, "y".repeat(3 * PAGE_BYTES)))
                    .isInstanceOf(VolumeFullException.class);
            overQuota = (path, position) -> false;
            append(appender, "afterwards");
        }
        assertThat(documents()).isEqualTo(appended);
    }

    @Test
    void otherFailuresAreNotTakenForLackOfSpace() throws IOException {
        try (SegmentAppender appender = prepare()) {
            files.failWriteAfter(0);
            assertThatThrownBy(() -> append(appender, "record"))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasRootCauseMessage("Input/output error");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 70_000, 100_004})
    void aByteThatDidNotReachTheFileFailsEveryFlush(int beforeEnd) throws IOException {
        try (SegmentAppender appender = prepare();
                VolumeFile file = files.open(SegmentLayout.file(directory), Volume.Mode.WRITE)) {
            append(appender, "odd");
            append(appender, "x".repeat(70_001));
            appender.flush();
            append(appender, "y".repeat(100_000));
            file.write(ByteBuffer.allocate(1), appender.end() - beforeEnd);

            assertThatThrownBy(appender::flush).hasMessageContaining("did not reach");
            assertThatThrownBy(appender::flush).hasMessageContaining("did not reach");
        }
    }

    /** The guard reserves only these pages, so a release of Chronicle that writes to others needs a new guard. */
    @Test
    void chronicleChangesOnlyTheFirstPagesAndThoseOfTheRecords() throws IOException {
        try (SegmentAppender appender = prepare()) {
            append(appender, "x".repeat(3 * PAGE_BYTES));
            int end = (int) appender.end();
            byte[] before = Arrays.copyOfRange(segment(), PAGE_BYTES, end);
            for (int i = 0; i < 40_000; i++) {
                append(appender, "r");
            }
            assertThat(isMapped(appender, "last")).isTrue();

            assertThat(Arrays.copyOfRange(segment(), PAGE_BYTES, end)).isEqualTo(before);
            assertThat(appender.end() - end).as("records, and no index").isEqualTo(40_001 * 8);
            byte[] table = Files.readAllBytes(directory.resolve(SegmentLayout.CHRONICLE_TABLE));
            assertThat(Arrays.copyOfRange(table, PAGE_BYTES, table.length)).containsOnly(0);
        }
    }

    private SegmentAppender prepare() throws IOException {
        SegmentAppender mapped = Writing.MAPPED.appender(files, directory, SEGMENT_BYTES);
        return prepare(new GuardedAppender(files, directory, mapped, () -> now));
    }

    private SegmentAppender prepare(SegmentAppender appender) throws IOException {
        append(appender, "identity");
        appender.flush();
        try (VolumeFile file = files.open(SegmentLayout.file(directory), Volume.Mode.WRITE)) {
            Preallocation.fill(file, appender.end(), SEGMENT_BYTES);
        }
        return appender;
    }

    private void append(SegmentAppender appender, String text) throws VolumeFullException {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        appender.append(bytes, 0, bytes.length);
        appended.add(text);
    }

    /** Appends a document, and returns whether Chronicle wrote it. */
    private boolean isMapped(SegmentAppender appender, String text) throws IOException {
        byte[] before = header();
        append(appender, text);
        return !Arrays.equals(header(), before);
    }

    private byte[] header() throws IOException {
        ByteBuffer file = ByteBuffer.wrap(segment()).order(ByteOrder.LITTLE_ENDIAN);
        return Arrays.copyOf(file.array(), DocumentFrame.length(file.getInt(0)));
    }

    private List<String> documents() throws IOException {
        ByteBuffer file = ByteBuffer.wrap(segment()).order(ByteOrder.LITTLE_ENDIAN);
        List<String> documents = new ArrayList<>();
        for (int at = 0; file.getInt(at) != 0; ) {
            int length = DocumentFrame.length(file.getInt(at));
            if (!DocumentFrame.isMetadata(file.getInt(at))) {
                documents.add(
                        new String(file.array(), at + DocumentFrame.LENGTH_BYTES, length, StandardCharsets.UTF_8));
            }
            at = (int) DocumentFrame.next(at, length);
        }
        return documents;
    }

    private byte[] segment() throws IOException {
        return Files.readAllBytes(SegmentLayout.file(directory));
    }
}
