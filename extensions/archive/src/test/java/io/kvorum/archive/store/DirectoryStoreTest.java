package io.kvorum.archive.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DirectoryStoreTest extends ObjectStoreContract {
    @TempDir
    Path home;

    @Override
    protected ObjectStore newStore() {
        return ObjectStores.open(home.resolve("new archive").toUri().toString());
    }

    @Test
    void filesAndDirectoriesArePrivate() throws IOException {
        newStore().put("a/b/1", out -> {});
        try (Stream<Path> files = Files.walk(home.resolve("new archive"))) {
            for (Path file : files.toList()) {
                assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                        .isEqualTo(Files.isDirectory(file) ? "rwx------" : "rw-------");
            }
        }
    }

    @Test
    void abandonedFilesAndEmptyDirectoriesAreRemoved() throws IOException {
        Path incoming = Files.createDirectories(home.resolve("new archive/_incoming"));
        Path active = Files.createFile(incoming.resolve("active"));
        Path abandoned = Files.setLastModifiedTime(Files.createFile(incoming.resolve("old")), FileTime.fromMillis(0));
        newStore().put("a/b/1", out -> {});
        newStore().delete("a/b/1");
        assertThat(active).exists();
        assertThat(abandoned).doesNotExist();
        assertThat(home.resolve("new archive/a")).doesNotExist();
    }
}
