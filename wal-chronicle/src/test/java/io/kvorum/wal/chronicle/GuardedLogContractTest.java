package io.kvorum.wal.chronicle;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.volume.VolumeDecorator;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.wal.chronicle.file.SegmentLayout;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** The same rules where Chronicle begins each segment, and system calls take over after a few records because space is low. */
final class GuardedLogContractTest extends ChronicleLogContractTest {
    private static final int CHECKS_WITH_ROOM = 4;

    @Override
    protected WalFactory factory() {
        Map<Path, Integer> checks = new ConcurrentHashMap<>();
        return LogKind.CHRONICLE.factory(volume -> new VolumeDecorator(volume) {
            @Override
            public boolean overwritesInPlace(Path directory) {
                return false;
            }

            @Override
            public long usableBytes(Path path) {
                boolean segment =
                        SegmentLayout.number(path.getFileName().toString()).isPresent();
                return segment && checks.merge(path, 1, Integer::sum) > CHECKS_WITH_ROOM ? 0 : super.usableBytes(path);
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
