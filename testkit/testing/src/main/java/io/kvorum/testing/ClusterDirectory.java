package io.kvorum.testing;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * Where a cluster keeps its files.
 *
 * @param temporary whether it is deleted when the cluster is closed
 */
record ClusterDirectory(Path path, boolean temporary) {
    /** With the process ID, so that a leftover directory can be told from those of tests that run in other JVMs. */
    private static final String TEMPORARY_PREFIX =
            "kvorum-cluster-" + ProcessHandle.current().pid() + "-";

    /** @param given the directory that the test chose; null for a temporary directory */
    static ClusterDirectory of(@Nullable Path given) {
        try {
            return given == null
                    ? new ClusterDirectory(Files.createTempDirectory(TEMPORARY_PREFIX), true)
                    : new ClusterDirectory(Files.createDirectories(given), false);
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot create a directory for the cluster", failure);
        }
    }

    /** Deletes it if it is temporary. May be repeated. */
    void release() {
        if (!temporary) {
            return;
        }
        try {
            Volumes.deleteRecursively(Volume.local(), path);
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot delete " + path, failure);
        }
    }
}
