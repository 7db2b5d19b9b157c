package io.kvorum.e2e.examples.segments;

import io.kvorum.spi.wal.WalFactory;
import io.kvorum.tck.wal.WriteAheadLogContract;
import org.junit.jupiter.api.Tag;

/** Without a planted bug the log passes. It keeps the default segment size, as a new author would. */
@Tag("deep")
final class SegmentsContractTest extends WriteAheadLogContract {
    @Override
    protected WalFactory factory() {
        return new SegmentsPlugin();
    }

    @Override
    protected boolean usesVolume() {
        return true;
    }

    /** The fixture does not watch the free space. */
    @Override
    protected boolean exhaustSpace() {
        return false;
    }
}
