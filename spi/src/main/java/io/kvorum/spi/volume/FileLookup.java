package io.kvorum.spi.volume;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Optional;

/** Tells a missing file from one that cannot be accessed, which {@link Files#exists} does not. */
final class FileLookup {
    private FileLookup() {}

    /** Follows links. */
    static Optional<BasicFileAttributes> find(Path path) {
        try {
            return Optional.of(Files.readAttributes(path, BasicFileAttributes.class));
        } catch (NoSuchFileException missing) {
            return Optional.empty();
        } catch (IOException failure) {
            if (isBelowAFile(path)) {
                return Optional.empty();
            }
            String text =
                    failure instanceof AccessDeniedException ? path + ": permission denied" : failure.getMessage();
            throw new UncheckedIOException("cannot access " + text, failure);
        }
    }

    /** Java has no exception type for ENOTDIR. */
    private static boolean isBelowAFile(Path path) {
        Path parent = path.getParent();
        return parent != null && (Files.isRegularFile(parent) || isBelowAFile(parent));
    }
}
