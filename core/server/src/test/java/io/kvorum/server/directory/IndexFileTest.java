package io.kvorum.server.directory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.formats.DirectoryKeys;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IndexFileTest {
    @TempDir
    Path directory;

    @Test
    void aDraftCountsOnceItIsCommitted() throws IOException {
        Path path = directory.resolve("index");
        IndexFile file = new IndexFile(path, 0, DirectoryKeys.NONE);
        append(file, 1);
        append(file, 2);
        assertThat(file.size()).isZero();

        file.commitDraft();
        append(file, 3);
        file.deleteDraft();

        assertThat(path).hasBinaryContent(new byte[] {1, 2});
        assertThat(OwnerOnly.modeOf(path)).isEqualTo("rw-------");
        assertThat(directory).isDirectoryNotContaining("glob:**.draft");
    }

    @Test
    void theLastSpaceOfTheDiskIsLeftToOthers() {
        IndexFile file = new IndexFile(directory.resolve("index"), Long.MAX_VALUE, DirectoryKeys.NONE);

        assertThatThrownBy(() -> append(file, 1))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("MiB of disk space is free");
    }

    private static void append(IndexFile file, int content) throws IOException {
        try (OutputStream draft = file.appendToDraft()) {
            draft.write(content);
        }
    }
}
