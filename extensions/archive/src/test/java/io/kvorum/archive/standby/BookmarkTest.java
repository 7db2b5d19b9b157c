package io.kvorum.archive.standby;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.volume.Volume;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BookmarkTest {
    @TempDir
    Path directory;

    @Test
    void formatOneIsStableAndATruncatedFileIsIgnored() throws IOException {
        Bookmark bookmark = new Bookmark("3-9f2c41ab", new ExportPosition(16, 2, 7, 256));
        bookmark.write(Volume.local(), directory);

        assertThat(Files.readString(directory.resolve("bookmark"))).isEqualTo("1 3-9f2c41ab 16 2 7 256\n");
        assertThat(Bookmark.read(Volume.local(), directory)).contains(bookmark);
        Files.writeString(directory.resolve("bookmark"), "1 3-9f2c41ab 16 2 7 25");
        assertThat(Bookmark.read(Volume.local(), directory)).isEmpty();
    }
}
