package io.kvorum.server.directory;

import io.kvorum.spi.volume.Volume;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Optional;

/** Opens data directories on the machine's file system. */
final class RealDirectories {
    private RealDirectories() {}

    static DataDirectory open(Path directory, Optional<Path> walDirectory) {
        return DataDirectory.open(Volume.local(), InstantSource.system(), directory, walDirectory, false);
    }
}
