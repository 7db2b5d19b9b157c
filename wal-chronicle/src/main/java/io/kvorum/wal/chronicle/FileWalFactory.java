package io.kvorum.wal.chronicle;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.volume.Volume;
import io.kvorum.wal.chronicle.file.Writing;
import java.nio.file.Path;
import java.util.Set;

/** The log that writes with system calls. It loads no Chronicle class and needs no JVM flag. */
final class FileWalFactory extends SegmentedLogFactory {
    static final String NAME = "file";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Set<String> readsDataOf() {
        return Set.of(ChronicleWalFactory.NAME);
    }

    /** A buffered record must not run out of space at the sync, so records are buffered only with preallocation. */
    @Override
    Writing writing(Config config, Volume files, Path directory) {
        return config.get(PREALLOCATE) && files.overwritesInPlace(directory) ? Writing.GATHERED : Writing.EACH;
    }
}
