package io.kvorum.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Edits the files of a generated or copied project. */
final class ProjectFiles {
    private ProjectFiles() {}

    /** Replaces every occurrence, and fails if there is none. */
    static void replace(Path file, String text, String replacement) throws IOException {
        assertThat(file).content().contains(text);
        Files.writeString(file, Files.readString(file).replace(text, replacement));
    }
}
