package io.kvorum.tck.wal;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.tck.ContractRun;
import io.kvorum.tck.sim.disk.SimulatedDisk;
import io.kvorum.tck.sim.disk.SimulatedWalFactory;
import java.nio.file.Path;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** A flaw that shows only when a process is killed: logs with files of their own, a right one and a wrong one. */
class KilledLogTest {
    abstract static class Log extends WriteAheadLogContract {
        private final boolean syncsItsBuffer;

        Log(boolean syncsItsBuffer) {
            this.syncsItsBuffer = syncsItsBuffer;
        }

        @Override
        protected WalFactory factory() {
            return new FiledLogFactory(syncsItsBuffer);
        }
    }

    private record FiledLogFactory(boolean syncsItsBuffer) implements WalFactory {
        @Override
        public String name() {
            return "filed";
        }

        @Override
        public WalOpener create(Config config, WalContext context) {
            Path file = context.directory().resolveSibling("records");
            WalOpener empty =
                    new SimulatedWalFactory(new SimulatedDisk(new SplittableRandom(1))).create(config, context);
            return replay -> new FiledLog(empty.open((lsn, type, payload) -> {}), file, syncsItsBuffer, replay);
        }
    }

    static class Wal2SyncsItsBuffer extends Log {
        Wal2SyncsItsBuffer() {
            super(true);
        }
    }

    /** A right one that prints, as a library does whose logger nobody has set up. */
    static class Wal2Talks extends Log {
        Wal2Talks() {
            super(true);
        }

        @Override
        protected WalFactory factory() {
            System.out.println("a line for people");
            return super.factory();
        }
    }

    static class Wal2ForgetsItsBuffer extends Log {
        Wal2ForgetsItsBuffer() {
            super(false);
        }
    }

    @TestFactory
    Stream<DynamicTest> forgettingTheBufferIsNoticed() {
        return Stream.of(Wal2SyncsItsBuffer.class, Wal2Talks.class)
                .map(right -> ContractRun.notices(
                        right, Wal2ForgetsItsBuffer.class, "required_wal2_whatAKilledProcessSyncedIsThere"));
    }
}
