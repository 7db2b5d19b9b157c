package io.kvorum.simulation.node;

import io.kvorum.tck.sim.disk.SimulatedDisk;
import io.kvorum.tck.sim.disk.SimulatedFile;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The synced content of a member's files at one moment, as a volume snapshot holds it. */
public final class DiskImage {
    private final Map<Path, byte[]> files = new TreeMap<>();

    DiskImage(SimulatedDisk disk, List<Path> paths) {
        for (Path path : paths) {
            SimulatedFile file = disk.open(path);
            files.put(path, file.read(0, file.syncedSize()));
        }
    }

    void writeTo(SimulatedDisk emptyDisk) {
        files.forEach((path, content) -> {
            SimulatedFile file = emptyDisk.open(path);
            file.append(content);
            file.sync();
        });
    }
}
