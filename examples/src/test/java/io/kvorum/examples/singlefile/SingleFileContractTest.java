package io.kvorum.examples.singlefile;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.tck.wal.WriteAheadLogContract;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Tag;

/** The log of the page keeps the rules that every log keeps. */
@Tag("slow")
final class SingleFileContractTest extends WriteAheadLogContract {
    @Override
    protected WalFactory factory() {
        return new SingleFilePlugin.Factory();
    }

    // region config
    /** Lower the size of your log's segments here too, so that the tests cross their boundaries often. */
    @Override
    protected Config config(WalFactory factory) {
        return Config.builder(factory.configKeys())
                .set(SingleFilePlugin.RECORD_BYTES_MAX, 4L << 20)
                .build();
    }
    // endregion

    /** Enables simulated power failures, I/O errors and full disks. */
    @Override
    protected boolean usesVolume() {
        return true;
    }

    @Override
    protected Optional<Path> newestFile(Path directory) {
        return Optional.of(directory.resolve("records"));
    }

    /** Cutting off a byte is corruption if the record was synced. */
    @Override
    protected boolean damageSynced(Path directory) {
        return tearTail(directory);
    }

    /** Says how to tear the tail, so that WAL-5 is tested too. */
    @Override
    protected boolean tearTail(Path directory) {
        try (RandomAccessFile file =
                new RandomAccessFile(directory.resolve("records").toFile(), "rw")) {
            file.setLength(file.length() - 1);
            return true;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
