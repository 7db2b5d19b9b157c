package io.kvorum.storage.rocksdb;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.rocksdb.NativeLibraryLoader;
import org.rocksdb.RocksDB;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads RocksDB's native library, and closes objects that hold native memory. */
final class Natives {
    private static final Logger LOG = LoggerFactory.getLogger(Natives.class);
    private static final String DIRECTORY_VARIABLE = "ROCKSDB_SHAREDLIB_DIR";

    private Natives() {}

    /** Loads the library, once per process. */
    static synchronized void load() {
        if (RocksDB.rocksdbVersion() != null) {
            return;
        }
        try {
            extractAndLoad();
        } catch (IOException | RuntimeException | LinkageError failed) {
            throw new ComponentException(
                    "cannot load the native library of RocksDB: " + failed
                            + ". It needs libstdc++ and a writable temporary directory that is not mounted noexec;"
                            + " set " + DIRECTORY_VARIABLE + " to use another directory",
                    failed);
        }
    }

    /**
     * Deletes the extracted file right after loading it. RocksDB would do so in a shutdown hook, which does not run
     * when the process halts or is killed.
     */
    private static void extractAndLoad() throws IOException {
        String chosen = System.getenv(DIRECTORY_VARIABLE);
        Path parent = Path.of(chosen == null || chosen.isEmpty() ? System.getProperty("java.io.tmpdir") : chosen);
        Path directory = Files.createTempDirectory(parent, "kvorum-rocksdb-library-");
        try {
            NativeLibraryLoader.getInstance().loadLibrary(directory.toString());
            // Finds the library loaded, and completes the initialization
            RocksDB.loadLibrary();
        } finally {
            try {
                Volumes.deleteRecursively(Volume.local(), directory);
            } catch (IOException inUse) {
                // Windows does not delete a loaded library
                LOG.debug("cannot delete {}", directory, inUse);
            }
        }
    }

    /** RocksDB's objects throw no checked exception when closed, although {@link AutoCloseable} declares one. */
    static void closeInReverse(List<? extends AutoCloseable> natives) {
        for (int i = natives.size() - 1; i >= 0; i--) {
            close(natives.get(i));
        }
    }

    static void close(AutoCloseable one) {
        try {
            one.close();
        } catch (RuntimeException failed) {
            throw failed;
        } catch (Exception failed) {
            throw new IllegalStateException(failed);
        }
    }
}
