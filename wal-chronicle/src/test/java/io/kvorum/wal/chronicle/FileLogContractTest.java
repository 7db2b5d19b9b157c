package io.kvorum.wal.chronicle;

import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.wal.chronicle.file.DocumentFrame;
import io.kvorum.wal.chronicle.record.RecordFormat;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;

/** The same rules where records are gathered and written by calls. */
@Tag("slow")
final class FileLogContractTest extends ChronicleLogContractTest {
    @Override
    protected WalFactory factory() {
        return new FileWalFactory();
    }

    /** What was not synced is not in the file, unless the crash came while it was written: then its beginning may be. */
    @Override
    protected boolean tearTail(Path directory) {
        if (!Volume.local().overwritesInPlace(directory)) {
            // On such a file system, for example XFS, overlayfs or APFS, each record is written at once.
            return super.tearTail(directory);
        }
        List<SegmentEditor.Place> records = new SegmentEditor(directory).records();
        SegmentEditor.Place last = records.get(records.size() - 1);
        int length = RecordFormat.HEADER_BYTES + last.payloadLength();
        long behind = DocumentFrame.next(last.header() - DocumentFrame.LENGTH_BYTES, length);
        SegmentEditor.write(last.file(), behind, (byte) length, (byte) (length >> 8), (byte) 0, (byte) 0, (byte) 'K');
        return true;
    }
}
