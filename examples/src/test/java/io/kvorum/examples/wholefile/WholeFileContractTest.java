package io.kvorum.examples.wholefile;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.tck.storage.StorageBackendContract;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/** The storage of the page keeps the rules that every storage keeps. */
@Tag("slow")
final class WholeFileContractTest extends StorageBackendContract {
    @Override
    protected StorageFactory factory() {
        return new WholeFilePlugin.Factory();
    }

    /**
     * The example has no settings. Lower the sizes of your storage's files, buffers and caches here, so that the tests cross them often:
     * add {@code .set(KEY, value)} before {@code build()}.
     */
    @Override
    protected Config config(StorageFactory factory) {
        return Config.builder(factory.configKeys()).build();
    }

    /** The file never holds dead rows, so there is nothing to give back. */
    @Override
    protected boolean givesSpaceBack() {
        return false;
    }

    /** Enables simulated power failures, I/O errors and full disks. */
    @Override
    protected boolean usesVolume() {
        return true;
    }

    /** Says how to damage a row, so that STO-8 is tested too. */
    @Override
    protected boolean damage(Path directory) {
        Path file = directory.resolve("rows");
        try {
            byte[] content = Files.readAllBytes(file);
            content[content.length / 2] ^= 1;
            Files.write(file, content);
            return true;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
