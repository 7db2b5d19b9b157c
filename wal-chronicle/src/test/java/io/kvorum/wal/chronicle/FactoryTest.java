package io.kvorum.wal.chronicle;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.ThreadedRuntime;
import io.kvorum.wal.chronicle.segment.SegmentSizes;
import java.nio.file.Path;
import java.util.ServiceLoader;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Finding the plug-in, its settings, and what it needs of the JVM. */
final class FactoryTest {
    @TempDir
    private Path temporary;

    @Test
    void theLogsAreFoundByTheirNames() {
        assertThat(ServiceLoader.load(KvorumPlugin.class).stream()
                        .map(ServiceLoader.Provider::get)
                        .filter(plugin -> plugin.name().equals("wal-chronicle"))
                        .flatMap(plugin -> plugin.walFactories().stream())
                        .map(factory -> factory.name()))
                .containsExactly("chronicle", "file");
    }

    @Test
    void wal10_aLimitThatTheLayersAboveExceedIsRefusedByTheSettingsName() {
        ChronicleWalFactory factory = new ChronicleWalFactory();
        Config small = Config.builder(factory.configKeys())
                .parse(SegmentedLogFactory.SEGMENT_BYTES, "8m")
                .build();
        try (ThreadedRuntime runtime = new ThreadedRuntime(temporary)) {
            assertThatThrownBy(() -> factory.create(small, TestLog.context(temporary, runtime, 2 << 20)))
                    .isInstanceOf(ComponentException.class)
                    .hasMessageContaining("segment-bytes")
                    .hasMessageContaining("8392704");
            assertThat(factory.create(small, TestLog.context(temporary, runtime, (2 << 20) - 1024)))
                    .isNotNull();
        }
    }

    @Test
    void segmentsBelowEightMebibytesAreRefused() {
        assertThatThrownBy(() -> SegmentedLogFactory.SEGMENT_BYTES.parse("4m"))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void theFirstSegmentOfAStartIsSmallButTakesTheRecordsThatAreRequired() {
        assertThat(new SegmentSizes(64L << 20, 1 << 20, true).firstSegmentBytes())
                .isEqualTo(8L << 20);
        assertThat(new SegmentSizes(64L << 20, 3 << 20, true).firstSegmentBytes())
                .isEqualTo(13L << 20);
        assertThat(new SegmentSizes(8L << 20, 1 << 20, true).firstSegmentBytes())
                .isEqualTo(8L << 20);
        assertThat(new SegmentSizes(512L << 20, 100 << 20, true).firstSegmentBytes())
                .isEqualTo(32L << 20);
    }

    @Test
    void wal10_theFirstRecordOfAStartMayBeLargerThanTheFirstSegment() {
        ChronicleWalFactory factory = new ChronicleWalFactory();
        int bytes = 12 << 20;
        Config config = Config.builder(factory.configKeys())
                .set(
                        SegmentedLogFactory.SEGMENT_BYTES,
                        factory.recordBytesMax().orElseThrow().leastFor().applyAsLong(bytes))
                .set(SegmentedLogFactory.NO_SYNCS, true)
                .build();
        try (ThreadedRuntime runtime = new ThreadedRuntime(temporary);
                WriteAheadLog log = factory.create(config, TestLog.context(temporary, runtime, bytes))
                        .open((lsn, type, payload) -> {})) {
            assertThat(log.append((byte) 1, Bytes.wrap(new byte[bytes]))).isEqualTo(1);
            assertThat(log.sync()).isEqualTo(1);
        }
    }

    @Test
    void aJvmWithoutTheFlagsGetsOneSentenceThatNamesThem() throws Exception {
        assertThat(probeWithoutFlags(LogKind.CHRONICLE))
                .startsWith("refused: log chronicle needs the JVM flags")
                .contains("--add-opens=java.base/java.lang.reflect=ALL-UNNAMED")
                .contains("--add-opens=java.base/sun.nio.ch=ALL-UNNAMED")
                .contains("--wal=file");
    }

    @Test
    void theLogThatWritesByCallsNeedsNeitherFlagsNorChronicle() throws Exception {
        assertThat(probeWithoutFlags(LogKind.FILE)).isEqualTo("opened\n");
    }

    private String probeWithoutFlags(LogKind opened) throws Exception {
        return ChildJvm.runWithoutFlags(
                opened, FlagsProbe.class, temporary.resolve("wal").toString(), opened.name());
    }

    @Test
    void aLogKnowsWhetherItCanWorkHere() {
        assertThat(new ChronicleWalFactory().obstacle()).isEmpty();
        assertThat(new FileWalFactory().obstacle()).isEmpty();
        assertThat(ChronicleEnvironment.missingFlags()).isEmpty();
    }

    /** Opens a log, writes to it and says how it went. Arguments: its directory and kind. */
    static final class FlagsProbe {
        private FlagsProbe() {}

        public static void main(String[] arguments) {
            try {
                try (TestLog log = TestLog.open(Path.of(arguments[0]), LogKind.valueOf(arguments[1]))) {
                    log.append("a").sync();
                }
                System.out.println("opened");
            } catch (ComponentException refusal) {
                System.out.println("refused: " + refusal.getMessage());
            }
        }
    }
}
