package io.kvorum.server.member;

import static java.nio.file.FileVisitOption.FOLLOW_LINKS;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/** A temporary copy of a directory, for a plug-in that modifies the files it opens. */
record CopiedDirectory(Path path) implements AutoCloseable {
    /** @throws ComponentException if there is no space for the copy, or the directory cannot be read */
    static CopiedDirectory of(Path directory) {
        CopiedDirectory copy;
        try {
            copy = new CopiedDirectory(Files.createTempDirectory("kvorumutl-"));
        } catch (IOException failure) {
            throw failed(directory, failure);
        }
        try (Stream<Path> all = Files.notExists(directory) ? Stream.empty() : Files.walk(directory, FOLLOW_LINKS)) {
            for (Path each : all.skip(1).toList()) {
                Files.copy(each, copy.path.resolve(directory.relativize(each).toString()));
            }
            return copy;
        } catch (IOException | UncheckedIOException failure) {
            copy.close();
            throw failed(directory, failure);
        }
    }

    private static ComponentException failed(Path directory, Exception failure) {
        return new ComponentException(
                "cannot copy " + directory + " to the temporary directory, which is required to inspect it: " + failure,
                failure);
    }

    @Override
    public void close() {
        try {
            Volumes.deleteRecursively(Volume.local(), path);
        } catch (IOException left) {
            throw new ComponentException("cannot delete the copy in " + path, left);
        }
    }
}
