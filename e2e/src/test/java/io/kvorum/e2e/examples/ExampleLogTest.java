package io.kvorum.e2e.examples;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.examples.singlefile.SingleFilePlugin;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalFailedException;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.FixedWalContext;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks an I/O error that the contract tests cannot cause in the example of {@code docs/plugins/wal.md}. */
final class ExampleLogTest {
    @Test
    void aFailedReadThrowsWalFailedException(@TempDir Path directory) {
        WalFactory factory = new SingleFilePlugin().walFactories().get(0);
        SimulatedRuntime runtime = new SimulatedRuntime(new Simulation(1), "log", directory);
        try (WriteAheadLog log = factory.create(
                        Config.defaults(factory.configKeys()), new FixedWalContext(runtime, directory, 1))
                .open((lsn, type, payload) -> {})) {
            log.append((byte) 1, Bytes.utf8("record"));

            assertThatThrownBy(() -> readWhileInterrupted(log))
                    .isInstanceOf(WalFailedException.class)
                    .hasMessageContaining(directory.toString());
        }
    }

    /** An interrupt makes the file channel throw an {@code IOException}. */
    private static void readWhileInterrupted(WriteAheadLog log) {
        Thread.currentThread().interrupt();
        try {
            log.read(1, 1, 100, (lsn, type, payload) -> {});
        } finally {
            Thread.interrupted();
        }
    }
}
