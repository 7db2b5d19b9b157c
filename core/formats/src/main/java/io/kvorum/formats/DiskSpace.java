package io.kvorum.formats;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFullException;
import java.nio.file.Path;

/** Reads the free space of a disk, and distinguishes a full disk from other I/O failures. */
public final class DiskSpace {
    private DiskSpace() {}

    public static long usableBytes(Path path) {
        return Volume.local().usableBytes(path);
    }

    public static boolean reportsFull(Throwable failure) {
        return VolumeFullException.isReportedBy(failure);
    }
}
