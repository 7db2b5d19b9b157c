package io.kvorum.server.config;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** The Git commit that this server was built from, which the POM of {@code distribution} records. */
final class BuildCommit {
    private static final String RESOURCE = "META-INF/kvorum/commit.txt";

    private BuildCommit() {}

    /** Returns the abbreviated hash, with {@code -dirty} if the working tree had changes. Empty for a build without Git. */
    static Optional<String> read() {
        try (InputStream file = BuildCommit.class.getClassLoader().getResourceAsStream(RESOURCE)) {
            String commit = file == null ? "" : new String(file.readAllBytes(), StandardCharsets.UTF_8);
            return commit.isBlank() ? Optional.empty() : Optional.of(commit.strip());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
