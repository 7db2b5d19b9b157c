package io.kvorum.wal.chronicle.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.volume.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NextPagesTest {
    private static final int PAGE = 4096;
    private static final int FILE_PAGES = 64;

    @TempDir
    Path directory;

    @Test
    void onlyPagesBehindThePresentOneAreWritten() throws IOException {
        assertThat(written(PAGE + 100, 200)).isEqualTo("2 to 2");
        assertThat(written(PAGE + 100, 2 * PAGE)).isEqualTo("2 to 4");
        assertThat(written(2 * PAGE, 10)).isEqualTo("2 to 3");
        assertThat(written(100, 40 * PAGE)).isEqualTo("1 to 41");
    }

    @Test
    void theFileDoesNotGrow() throws IOException {
        assertThat(written((FILE_PAGES - 2) * PAGE + 1, PAGE)).isEqualTo("63 to 63");
    }

    @Test
    void nothingIsWrittenTwice() throws IOException {
        Path file = marked();
        try (NextPages pages = new NextPages(Volume.local(), file, FILE_PAGES * PAGE)) {
            pages.bring(10, 100);
            Files.write(file, marks());
            pages.bring(110, 100);
            assertThat(Files.readAllBytes(file)).isEqualTo(marks());
        }
    }

    /** Which pages hold zeros after a record in a file that had none. */
    private String written(long position, long length) throws IOException {
        Path file = marked();
        try (NextPages pages = new NextPages(Volume.local(), file, FILE_PAGES * PAGE)) {
            pages.bring(position, length);
        }
        byte[] content = Files.readAllBytes(file);
        assertThat(content).hasSize(FILE_PAGES * PAGE);
        int first = 0;
        while (content[first] != 0) {
            first++;
        }
        int end = first;
        while (end < content.length && content[end] == 0) {
            end++;
        }
        byte[] expected = marks();
        Arrays.fill(expected, first, end, (byte) 0);
        assertThat(content).isEqualTo(expected);
        assertThat(first % PAGE + end % PAGE).isZero();
        return first / PAGE + " to " + (end / PAGE - 1);
    }

    private Path marked() throws IOException {
        return Files.write(directory.resolve("segment"), marks());
    }

    private static byte[] marks() {
        byte[] marks = new byte[FILE_PAGES * PAGE];
        Arrays.fill(marks, (byte) 1);
        return marks;
    }
}
