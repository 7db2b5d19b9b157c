package io.kvorum.wal.chronicle;

import io.kvorum.spi.NewerDataException;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.spi.wal.WalCorruptionException;
import io.kvorum.wal.chronicle.file.LackOfSpace;
import io.kvorum.wal.chronicle.record.RecordFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.zip.CRC32C;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * File {@code SYNCED}: the newest segment that has synced records. Without it, a newest segment that was emptied or deleted would look
 * like one whose creation was interrupted (WAL-5).
 *
 * <p>It is written after the first sync of each segment and before that sync returns, so it never claims too much. It is only a lower
 * bound: earlier releases neither write nor read it, and a full disk postpones it. One thread at a time.
 *
 * <pre>
 *  bytes 0-3: format | 4-11: segment number | 12-19: synced LSN | 20-23: CRC32C of the log's identity and bytes 0-19
 * </pre>
 */
final class SyncCheckpoint {
    private static final Logger LOG = LoggerFactory.getLogger(SyncCheckpoint.class);
    private static final String FILE = "SYNCED";
    private static final int FORMAT = 1;
    private static final int CHECKSUM_AT = 20;
    private static final int BYTES = CHECKSUM_AT + Integer.BYTES;

    private final Path file;
    private final Volume files;
    private final long logIdentity;
    private long segment;
    private long lsn;

    private SyncCheckpoint(Path file, Volume files, long logIdentity) {
        this.file = file;
        this.files = files;
        this.logIdentity = logIdentity;
    }

    /** @throws WalCorruptionException if the file exists and is damaged */
    static SyncCheckpoint read(Path log, Volume files, long logIdentity) throws IOException {
        SyncCheckpoint checkpoint = new SyncCheckpoint(log.resolve(FILE), files, logIdentity);
        try {
            checkpoint.decode(Volumes.read(files, checkpoint.file));
        } catch (NoSuchFileException absent) {
            LOG.debug("the log in {} is new, or was written by an earlier release", log);
        }
        return checkpoint;
    }

    /** Number of the newest segment known to have synced records; 0 if there is no checkpoint. */
    long segment() {
        return segment;
    }

    /** The log was synced at least up to this record, which is in {@link #segment()}; 0 if there is no checkpoint. */
    long lsn() {
        return lsn;
    }

    /** Durably records that a segment is synced up to {@code syncedLsn}, unless the checkpoint names that segment already. */
    void advance(long syncedSegment, long syncedLsn) throws IOException {
        if (syncedSegment <= segment) {
            return;
        }
        try {
            write(encode(syncedSegment, syncedLsn));
        } catch (IOException failure) {
            if (!LackOfSpace.isBehind(failure)) {
                throw failure;
            }
            LOG.debug("no space for {}; the next sync retries", file, failure);
            return;
        }
        segment = syncedSegment;
        lsn = syncedLsn;
    }

    /**
     * Overwrites an existing file in place, which needs no free space and no commit of the file system's journal. The content fits in
     * one sector, so the write cannot be torn.
     */
    private void write(byte[] content) throws IOException {
        if (segment == 0) {
            Volumes.replace(files, file, content);
            return;
        }
        try (VolumeFile existing = files.open(file, Volume.Mode.WRITE)) {
            existing.write(ByteBuffer.wrap(content), 0);
            existing.sync();
        } catch (NoSuchFileException deleted) {
            Volumes.replace(files, file, content);
        }
    }

    private byte[] encode(long syncedSegment, long syncedLsn) {
        ByteBuffer content = ByteBuffer.allocate(BYTES).order(ByteOrder.LITTLE_ENDIAN);
        content.putInt(FORMAT).putLong(syncedSegment).putLong(syncedLsn);
        return content.putInt(checksum(content.array())).array();
    }

    private void decode(byte[] bytes) {
        ByteBuffer content = ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
        if (bytes.length < BYTES || content.getInt(CHECKSUM_AT) != checksum(bytes)) {
            throw new WalCorruptionException("file " + file + " is damaged at position 0", null);
        }
        int format = content.getInt();
        if (format != FORMAT) {
            throw new NewerDataException("file " + file + " has format " + format);
        }
        segment = content.getLong();
        lsn = content.getLong();
    }

    private int checksum(byte[] content) {
        CRC32C crc = new CRC32C();
        crc.update(RecordFormat.seed(logIdentity));
        crc.update(content, 0, CHECKSUM_AT);
        return (int) crc.getValue();
    }
}
