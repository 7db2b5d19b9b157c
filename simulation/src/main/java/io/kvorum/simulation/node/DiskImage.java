package io.kvorum.simulation.node;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.tck.sim.disk.SimulatedDisk;
import io.kvorum.tck.sim.disk.SimulatedFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;

/** The content of a member's files at one moment, as a volume snapshot holds it. */
public final class DiskImage {
    private final Map<Path, byte[]> files = new TreeMap<>();

    private final Path directory;
    private final Volume snapshot = new SimulatedDisk(new SplittableRandom(0)).volume();

    /** Copies {@code directory} from the volume, and the append-only files in {@code paths}. */
    DiskImage(SimulatedDisk disk, Path directory, List<Path> paths) {
        this.directory = directory;
        copy(disk.volume(), snapshot, directory);
        for (Path path : paths) {
            SimulatedFile file = disk.open(path);
            files.put(path, file.read(0, file.syncedSize()));
        }
    }

    void writeTo(SimulatedDisk emptyDisk) {
        copy(snapshot, emptyDisk.volume(), directory);
        files.forEach((path, content) -> {
            SimulatedFile file = emptyDisk.open(path);
            file.append(content);
            file.sync();
        });
    }

    private static void copy(Volume from, Volume to, Path path) {
        try {
            if (from.isDirectory(path)) {
                Volumes.createDirectoryDurably(to, path);
                from.list(path).forEach(name -> copy(from, to, path.resolve(name)));
            } else {
                Volumes.replace(to, path, Volumes.read(from, path));
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
