package io.kvorum.wal.chronicle.segment;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.VolumeFullException;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.wal.chronicle.file.FlushedFile;
import io.kvorum.wal.chronicle.file.Preallocation;
import io.kvorum.wal.chronicle.file.SegmentAppender;
import io.kvorum.wal.chronicle.file.SegmentLayout;
import io.kvorum.wal.chronicle.file.Writing;
import io.kvorum.wal.chronicle.record.DurableMark;
import io.kvorum.wal.chronicle.record.RecordEncoder;
import java.io.IOException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Makes segments that are ready to be used. One call at a time. */
public final class SegmentMaker {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentMaker.class);

    /** Left free for everything else that must still be written when the log has taken its share. */
    private static final long FREE_BYTES_MIN = 16L << 20;

    /** A member cannot start without a new segment, so the first one may use most of the reserve. */
    private static final long FIRST_FREE_BYTES_MIN = 2L << 20;

    /** With less free space, segments are always preallocated, so that a full disk is noticed while the log still has room. */
    private static final long AMPLE_FREE_BYTES = 2L << 30;

    private final Path log;
    private final Volume files;
    private final Writing writing;
    private final boolean preallocate;
    private final RecordEncoder encoder;
    private long nextNumber;
    private boolean bulkLogged;
    private volatile boolean bulkWrites;
    private volatile long reserveBytes = FIRST_FREE_BYTES_MIN;

    public SegmentMaker(
            Path log, Volume files, Writing writing, boolean preallocate, long logIdentity, long nextNumber) {
        this.log = log;
        this.files = files;
        this.writing = writing;
        this.preallocate = preallocate;
        this.encoder = new RecordEncoder(logIdentity);
        this.nextNumber = nextNumber;
    }

    /** Sets whether the log is under a load for which preallocation costs more than it saves. Any thread. */
    void expectBulkWrites(boolean expected) {
        bulkWrites = expected;
    }

    /**
     * Makes the next segment, durable with its directory entries; leaves nothing behind if that fails. Besides {@link
     * IOException}, whatever Chronicle throws.
     */
    synchronized PreparedSegment make(long bytes) throws IOException {
        requireSpace(bytes);
        boolean grows = bulkWrites && files.usableBytes(log) >= bytes + AMPLE_FREE_BYTES;
        if (grows && !bulkLogged) {
            bulkLogged = true;
            LOG.info("under a heavy load of large writes, the log skips preallocation and Chronicle Queue"
                    + " to halve the bytes written");
        }
        long number = nextNumber++;
        Path directory = SegmentLayout.directory(log, number);
        VolumeFile file = null;
        SegmentAppender appender = null;
        try {
            files.createDirectory(directory);
            // Chronicle makes the file: it waits for another process if it finds one that is there but empty. It makes
            // its indexes with the first record
            appender = (grows ? Writing.EACH : writing).appender(files, directory, bytes);
            long identity = encoder.appendIdentity(appender, number, bytes);
            appender.flush();
            file = files.open(SegmentLayout.file(directory), Volume.Mode.WRITE);
            if (preallocate && !grows) {
                Preallocation.fill(file, appender.end(), bytes);
            }
            file.sync();
            files.syncDirectory(directory);
            files.syncDirectory(log);
            reserveBytes = FREE_BYTES_MIN;
            return new PreparedSegment(
                    number,
                    directory,
                    new FlushedFile(file, appender),
                    appender,
                    bytes,
                    DurableMark.position(identity));
        } catch (Throwable failure) {
            remove(directory, file, appender);
            throw failure;
        }
    }

    /** Closes and deletes a segment that was never used. */
    void remove(PreparedSegment segment) {
        remove(segment.directory(), segment.file(), segment.appender());
    }

    private void remove(Path directory, VolumeFile file, SegmentAppender appender) {
        if (appender != null) {
            SegmentSupply.closeQuietly(appender);
        }
        try {
            if (file != null) {
                file.close();
            }
            Volumes.deleteRecursively(files, directory);
        } catch (IOException failure) {
            // Recovery deletes it
            LOG.warn("cannot delete unused segment {}", directory, failure);
        }
    }

    /** Fails if a segment would not fit. Does not wait for one that is just being made. */
    void requireSpace(long bytes) throws IOException {
        if (files.usableBytes(log) < bytes + reserveBytes) {
            throw new VolumeFullException("a segment of " + bytes + " bytes and " + reserveBytes
                    + " bytes of reserve exceed the free space in " + log);
        }
    }
}
