package io.kvorum.tck.wal;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalCorruptionException;
import io.kvorum.spi.wal.WalDecorator;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalOpener;
import io.kvorum.spi.wal.WriteAheadLog;
import io.kvorum.tck.ContractRun;
import io.kvorum.tck.sim.disk.SimulatedDisk;
import io.kvorum.tck.sim.disk.SimulatedWalFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The contract notices a log whose only evidence of a sync is in the synced file itself. */
class LostFileTest {
    private static final String RECORDS = "records";

    abstract static class Log extends WriteAheadLogContract {
        private final boolean keepsEvidence;

        Log(boolean keepsEvidence) {
            this.keepsEvidence = keepsEvidence;
        }

        @Override
        protected WalFactory factory() {
            return new Factory(keepsEvidence);
        }

        @Override
        protected Optional<Path> newestFile(Path directory) {
            return Optional.of(directory.resolve(RECORDS));
        }
    }

    private record Factory(boolean keepsEvidence) implements WalFactory {
        @Override
        public String name() {
            return "filed";
        }

        @Override
        public WalOpener create(Config config, WalContext context) {
            Path records = context.directory().resolve(RECORDS);
            Path evidence = context.directory().resolve("synced");
            WalOpener empty =
                    new SimulatedWalFactory(new SimulatedDisk(new SplittableRandom(1))).create(config, context);
            return replay -> {
                try {
                    Files.createDirectories(context.directory());
                    if (keepsEvidence && Files.exists(evidence)) {
                        requirePrefix(records, Files.readAllBytes(evidence));
                    }
                } catch (IOException failure) {
                    throw new UncheckedIOException(failure);
                }
                WriteAheadLog log = new FiledLog(empty.open((lsn, type, payload) -> {}), records, true, replay);
                return keepsEvidence ? new CopiedAtSync(log, records, evidence) : log;
            };
        }

        private static void requirePrefix(Path records, byte[] synced) throws IOException {
            if (!Files.exists(records)
                    || !Arrays.equals(Arrays.copyOf(Files.readAllBytes(records), synced.length), synced)) {
                throw new WalCorruptionException("file " + records + " has lost synced records", null);
            }
        }
    }

    private static final class CopiedAtSync extends WalDecorator {
        private final Path records;
        private final Path evidence;

        CopiedAtSync(WriteAheadLog log, Path records, Path evidence) {
            super(log);
            this.records = records;
            this.evidence = evidence;
        }

        @Override
        public long sync() {
            long durable = super.sync();
            try {
                Files.write(evidence, Files.readAllBytes(records));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
            return durable;
        }
    }

    static class Wal5KeepsEvidence extends Log {
        Wal5KeepsEvidence() {
            super(true);
        }
    }

    static class Wal5TakesAnEmptyFileForANewOne extends Log {
        Wal5TakesAnEmptyFileForANewOne() {
            super(false);
        }
    }

    @TestFactory
    Stream<DynamicTest> acceptingALostFileIsNoticed() {
        return Stream.of(ContractRun.notices(
                Wal5KeepsEvidence.class,
                Wal5TakesAnEmptyFileForANewOne.class,
                "required_wal5_lossOfTheNewestFileIsFatalAndNamed"));
    }
}
