package io.kvorum.wal.chronicle;

import io.kvorum.spi.volume.VolumeDecorator;
import io.kvorum.spi.wal.WalFactory;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same rules where the file system does not write in place, so that each record is written by a call. */
@Tag("slow")
final class ChannelLogContractTest extends ChronicleLogContractTest {
    @Override
    protected WalFactory factory() {
        return LogKind.FILE.factory(volume -> new VolumeDecorator(volume) {
            @Override
            public boolean overwritesInPlace(Path directory) {
                return false;
            }
        });
    }
}
