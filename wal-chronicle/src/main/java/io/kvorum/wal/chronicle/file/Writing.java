package io.kvorum.wal.chronicle.file;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import java.io.IOException;
import java.nio.file.Path;

/** How records are written to a segment. All but {@link #EACH} need a preallocated segment. */
public enum Writing {
    /** By Chronicle, into mapped memory. */
    MAPPED,

    /**
     * For file systems on which a mapped write can run out of space: like {@link #MAPPED} while the disk has room, and like {@link #EACH}
     * otherwise. Mapped records are read back before a sync.
     */
    GUARDED,

    /** Through a buffer, so that one system call writes several records that are waiting for a sync. */
    GATHERED,

    /** With one system call per record, so that the writer detects a full disk immediately. */
    EACH;

    /** More than Chronicle touches before preallocation: headers, indexes and its table. */
    private static final int TRIAL_BYTES = 1 << 19;

    /** Creates the file of a segment in its directory; may throw anything that Chronicle throws. */
    public SegmentAppender appender(Volume files, Path directory, long segmentBytes) throws IOException {
        if (this == GATHERED || this == EACH || this == GUARDED && !GuardedAppender.hasRoom(files, directory)) {
            return new ChannelAppender(
                    files.open(SegmentLayout.file(directory), Volume.Mode.CREATE_NEW), this == GATHERED);
        }
        // Chronicle first writes to mapped memory that has no disk space yet, which can crash the JVM.
        // The free space does not reflect quotas, so the space is taken for a moment.
        Path trial = directory.resolve("trial");
        try (VolumeFile file = files.open(trial, Volume.Mode.CREATE_NEW)) {
            Preallocation.fill(file, 0, TRIAL_BYTES);
        } finally {
            files.delete(trial);
        }
        SegmentAppender mapped = new ChronicleAppender(files, directory, segmentBytes);
        return this == GUARDED ? new GuardedAppender(files, directory, mapped, System::nanoTime) : mapped;
    }
}
