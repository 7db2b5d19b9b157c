package io.kvorum.wal.chronicle;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.tck.wal.WriteAheadLogContract;
import io.kvorum.wal.chronicle.record.RecordFormat;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** The log keeps the rules that every log keeps. */
@Tag("slow")
class ChronicleLogContractTest extends WriteAheadLogContract {
    private static final long SEGMENT_BYTES = 512 << 10;

    @Override
    protected WalFactory factory() {
        return new ChronicleWalFactory();
    }

    @Override
    protected Config config(WalFactory factory) {
        return Config.builder(factory.configKeys())
                .set(SegmentedLogFactory.SEGMENT_BYTES, SEGMENT_BYTES)
                .build();
    }

    @Override
    protected int recordBytesRequired() {
        return 64 << 10;
    }

    @Override
    protected long bytesUntilReleased() {
        return 4 * SEGMENT_BYTES;
    }

    @Override
    protected boolean usesVolume() {
        return true;
    }

    @Override
    protected boolean tearTail(Path directory) {
        List<SegmentEditor.Place> records = new SegmentEditor(directory).records();
        SegmentEditor.Place last = records.get(records.size() - 1);
        SegmentEditor.flip(last.file(), last.header() + RecordFormat.HEADER_BYTES + last.payloadLength() - 1);
        return true;
    }

    @Override
    protected Optional<Path> newestFile(Path directory) {
        List<SegmentEditor.Place> records = new SegmentEditor(directory).records();
        return Optional.of(records.get(records.size() - 1).file());
    }

    @Override
    protected boolean damageSynced(Path directory) {
        SegmentEditor.Place place = new SegmentEditor(directory).record(17);
        SegmentEditor.flip(place.file(), place.header() + RecordFormat.HEADER_BYTES);
        return true;
    }
}
