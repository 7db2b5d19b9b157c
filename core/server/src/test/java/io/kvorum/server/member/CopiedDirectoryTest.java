package io.kvorum.server.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class CopiedDirectoryTest {
    @TempDir
    Path home;

    @Test
    void aMissingDirectoryGivesAnEmptyCopy() {
        try (CopiedDirectory copy = CopiedDirectory.of(home.resolve("storage"))) {
            assertThat(copy.path()).isEmptyDirectory();
        }
    }

    @Test
    void anInaccessibleDirectoryIsAnError() throws IOException {
        Path loop = Files.createSymbolicLink(home.resolve("loop"), home.resolve("loop"));

        assertThatThrownBy(() -> CopiedDirectory.of(loop.resolve("storage"))).hasMessageContaining("cannot copy");
    }

    @Test
    void aLinkToTheDirectoryIsFollowed() throws IOException {
        Path volume = Files.createDirectory(home.resolve("volume"));
        Files.writeString(volume.resolve("rows"), "content");

        try (CopiedDirectory copy = CopiedDirectory.of(Files.createSymbolicLink(home.resolve("storage"), volume))) {
            assertThat(copy.path().resolve("rows")).hasContent("content");
        }
    }
}
