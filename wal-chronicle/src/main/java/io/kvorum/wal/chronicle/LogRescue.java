package io.kvorum.wal.chronicle;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.wal.RecordVisitor;
import io.kvorum.spi.wal.WalCorruptionException;
import io.kvorum.wal.chronicle.file.FileWindow;
import io.kvorum.wal.chronicle.file.SegmentLayout;
import io.kvorum.wal.chronicle.record.IntactRecords;
import io.kvorum.wal.chronicle.record.LostIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Finds every intact record of a log that {@link LogRecovery} rejects. As in recovery, a segment supersedes the records
 * of earlier segments from its first LSN on.
 */
final class LogRescue {
    private final Volume files;
    private final ByteBuffer buffer = FileWindow.newBuffer();

    LogRescue(Volume files) {
        this.files = files;
    }

    /** @param numbers of the segments, ascending */
    void handOver(Path log, List<Long> numbers, RecordVisitor visitor) throws IOException {
        List<VolumeFile> segments = new ArrayList<>();
        try {
            for (long number : numbers) {
                Path file = SegmentLayout.file(SegmentLayout.directory(log, number));
                if (files.exists(file)) {
                    segments.add(files.open(file, Volume.Mode.READ));
                }
            }
            if (!segments.isEmpty()) {
                handOver(segments, identity(log, segments), visitor);
            }
        } finally {
            for (VolumeFile segment : segments) {
                segment.close();
            }
        }
    }

    private long identity(Path log, List<VolumeFile> segments) throws IOException {
        try {
            return LogIdentity.of(log, files, () -> {
                throw new IllegalStateException("a log with segments has an identity");
            });
        } catch (WalCorruptionException lost) {
            for (VolumeFile segment : segments) {
                OptionalLong found = LostIdentity.find(new FileWindow(segment, buffer));
                if (found.isPresent()) {
                    return found.getAsLong();
                }
            }
            throw lost;
        }
    }

    private void handOver(List<VolumeFile> segments, long identity, RecordVisitor visitor) throws IOException {
        long[] ends = new long[segments.size()];
        long end = Long.MAX_VALUE;
        for (int i = segments.size() - 1; i >= 0; i--) {
            ends[i] = end;
            IntactRecords records = records(segments.get(i), identity);
            end = records.next() ? Math.min(end, records.lsn()) : end;
        }
        long last = 0;
        for (int i = 0; i < ends.length; i++) {
            IntactRecords records = records(segments.get(i), identity);
            while (records.next()) {
                long lsn = records.lsn();
                if (records.isRecord() && lsn > last && lsn < ends[i]) {
                    last = lsn;
                    visitor.record(lsn, records.type(), records.payload());
                }
            }
        }
    }

    private IntactRecords records(VolumeFile segment, long identity) throws IOException {
        return new IntactRecords(new FileWindow(segment, buffer), identity);
    }
}
