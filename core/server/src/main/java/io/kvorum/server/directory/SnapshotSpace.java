package io.kvorum.server.directory;

import io.kvorum.engine.config.SnapshotLoading;
import io.kvorum.formats.DiskSpace;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;

/** The disk space into which a member loads the snapshots that it receives. */
public final class SnapshotSpace {
    private SnapshotSpace() {}

    /** Also deletes the temporary snapshot files that an earlier release may have left behind. */
    public static SnapshotLoading open(DataDirectory directory) {
        Path spools = directory.of("snapshot");
        try (DirectoryStream<Path> files = Files.newDirectoryStream(spools)) {
            for (Path file : files) {
                Files.deleteIfExists(file);
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot clear the snapshot spool directory " + spools, failure);
        }
        Path storage = directory.of("storage");
        return new SnapshotLoading(true, () -> DiskSpace.usableBytes(storage));
    }
}
