package io.kvorum.wal.chronicle;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.volume.VolumeDecorator;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.wal.chronicle.file.SegmentLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The same rules with guarded mapped writes. In every second segment, system calls take over from Chronicle because space is low. */
@Tag("slow")
final class GuardedLogContractTest extends ChronicleLogContractTest {
    @Override
    protected WalFactory factory() {
        return LogKind.CHRONICLE.factory(volume -> new VolumeDecorator(volume) {
            @Override
            public boolean overwritesInPlace(Path directory) {
                return false;
            }

            @Override
            public long usableBytes(Path path) {
                long segment =
                        SegmentLayout.number(path.getFileName().toString()).orElse(1);
                return segment % 2 == 0 && Files.exists(SegmentLayout.file(path)) ? 0 : super.usableBytes(path);
            }
        });
    }

    @Override
    protected Config config(WalFactory factory) {
        return Config.builder(factory.configKeys())
                .set(SegmentedLogFactory.SEGMENT_BYTES, TestLog.SEGMENT_BYTES)
                .set(ChronicleWalFactory.ALWAYS_MAP, true)
                .build();
    }
}
