package io.kvorum.testing;

import io.kvorum.memory.MemoryPlugin;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.config.SizeBound;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.spi.storage.StorageLimits;
import io.kvorum.spi.wal.WalContext;
import io.kvorum.spi.wal.WalDecorator;
import io.kvorum.spi.wal.WalFactory;
import io.kvorum.spi.wal.WalLimits;
import io.kvorum.spi.wal.WalOpener;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * One member's log and storage from module {@code memory}. They survive a restart, so they appear durable to the
 * server. Only one server uses them at a time.
 */
final class KeptFiles {
    private static final String NAME = "kept";

    private final WalFactory logs = new MemoryPlugin().walFactories().get(0);
    private final StorageFactory storages =
            new MemoryPlugin().storageFactories().get(0);
    private final Disk disk;
    private @Nullable WalOpener log;
    private @Nullable StorageBackend rows;

    /** @param disk the simulated disk under the log */
    KeptFiles(Disk disk) {
        this.disk = disk;
    }

    WalFactory walFactory() {
        return new WalFactory() {
            @Override
            public String name() {
                return NAME;
            }

            @Override
            public List<ConfigKey<?>> configKeys() {
                return logs.configKeys();
            }

            @Override
            public Optional<SizeBound> recordBytesMax() {
                return logs.recordBytesMax();
            }

            @Override
            public WalOpener create(Config config, WalContext context) {
                WalOpener kept = log == null ? logs.create(config, context) : log;
                log = kept;
                return replay -> new WalDecorator(disk.under(kept.open(replay))) {
                    @Override
                    public WalLimits limits() {
                        return new WalLimits(super.limits().recordBytesMax(), true);
                    }
                };
            }
        };
    }

    StorageFactory storageFactory() {
        return new StorageFactory() {
            @Override
            public String name() {
                return NAME;
            }

            @Override
            public StorageBackend create(Config config, StorageContext context) {
                StorageBackend kept = rows == null ? storages.create(config, context) : rows;
                rows = kept;
                return new StorageDecorator(kept) {
                    @Override
                    public StorageLimits limits() {
                        return new StorageLimits(super.limits().valueBytesMax(), true);
                    }

                    @Override
                    public void close() {
                        // Stays open for the member's next start.
                    }
                };
            }
        };
    }

    /** The value of the settings {@code wal} and {@code storage} that selects them. */
    static String partName() {
        return NAME;
    }
}
