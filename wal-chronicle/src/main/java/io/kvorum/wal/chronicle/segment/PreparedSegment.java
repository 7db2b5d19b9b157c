package io.kvorum.wal.chronicle.segment;

import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.wal.chronicle.file.DocumentFrame;
import io.kvorum.wal.chronicle.file.SegmentAppender;
import io.kvorum.wal.chronicle.record.RecordFormat;
import java.nio.file.Path;

/**
 * A segment that is ready to be used: its file has its space, is durable and holds its identity.
 *
 * @param bytes size of the segment
 * @param markPosition where the durable mark is
 */
public record PreparedSegment(
        long number, Path directory, VolumeFile file, SegmentAppender appender, long bytes, long markPosition) {
    /** Whether one more record fits. */
    public boolean fits(int payloadBytes) {
        return payloadBytes <= SegmentSizes.recordBytesMax(bytes)
                && appender.end() + 2 * DocumentFrame.LENGTH_BYTES + RecordFormat.HEADER_BYTES + payloadBytes
                        <= SegmentSizes.usableBytes(bytes);
    }

    /** Whether it is time to have the next one. */
    public boolean halfFull() {
        return appender.end() > bytes / 2;
    }
}
