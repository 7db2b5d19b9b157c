package io.kvorum.wal.chronicle;

import io.kvorum.spi.wal.RecordVisitor;
import io.kvorum.spi.wal.WalCorruptionException;
import io.kvorum.wal.chronicle.file.FileWindow;
import io.kvorum.wal.chronicle.file.SegmentFile;
import io.kvorum.wal.chronicle.file.SegmentFiles;
import io.kvorum.wal.chronicle.file.SegmentLayout;
import io.kvorum.wal.chronicle.record.IntactRecords;
import io.kvorum.wal.chronicle.record.LostIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/**
 * Finds every intact record of a log that {@link LogRecovery} rejects. As in recovery, a segment supersedes the records
 * of earlier segments from its first LSN on.
 */
final class LogRescue {
    private final SegmentFiles files;
    private final ByteBuffer buffer = FileWindow.newBuffer();

    LogRescue(SegmentFiles files) {
        this.files = files;
    }

    /** @param numbers of the segments, ascending */
    void handOver(Path log, List<Long> numbers, RecordVisitor visitor) throws IOException {
        List<SegmentFile> segments = new ArrayList<>();
        try {
            for (long number : numbers) {
                Path file = SegmentLayout.file(SegmentLayout.directory(log, number));
                if (Files.exists(file)) {
                    segments.add(files.open(file));
                }
            }
            if (!segments.isEmpty()) {
                handOver(segments, identity(log, segments), visitor);
            }
        } finally {
            for (SegmentFile segment : segments) {
                segment.close();
            }
        }
    }

    private long identity(Path log, List<SegmentFile> segments) throws IOException {
        try {
            return LogIdentity.of(log, files, () -> {
                throw new IllegalStateException("a log with segments has an identity");
            });
        } catch (WalCorruptionException lost) {
            for (SegmentFile segment : segments) {
                OptionalLong found = LostIdentity.find(new FileWindow(segment, buffer));
                if (found.isPresent()) {
                    return found.getAsLong();
                }
            }
            throw lost;
        }
    }

    private void handOver(List<SegmentFile> segments, long identity, RecordVisitor visitor) throws IOException {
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

    private IntactRecords records(SegmentFile segment, long identity) throws IOException {
        return new IntactRecords(new FileWindow(segment, buffer), identity);
    }
}
