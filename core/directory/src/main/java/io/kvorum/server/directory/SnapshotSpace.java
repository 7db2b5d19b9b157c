package io.kvorum.server.directory;

import io.kvorum.engine.config.SnapshotLoading;
import io.kvorum.spi.volume.Volume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;

/** The disk space into which a member loads the snapshots that it receives. */
public final class SnapshotSpace {
    private SnapshotSpace() {}

    /** Also deletes the temporary snapshot files that an earlier release may have left behind. */
    public static SnapshotLoading open(DataDirectory directory) {
        Path spools = directory.of("snapshot");
        Volume volume = directory.volume();
        try {
            for (String name : volume.list(spools)) {
                volume.delete(spools.resolve(name));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException("cannot clear the snapshot spool directory " + spools, failure);
        }
        Path storage = directory.of("storage");
        return new SnapshotLoading(true, () -> volume.usableBytes(storage));
    }
}
