package io.kvorum.examples.sqlite;

import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.SpiVersion;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageFactory;
import java.util.List;

/** Provides the storage {@code sqlite}. */
public final class SqlitePlugin implements KvorumPlugin {
    @Override
    public String name() {
        return "sqlite";
    }

    @Override
    public int spiVersion() {
        return SpiVersion.CURRENT;
    }

    @Override
    public List<StorageFactory> storageFactories() {
        return List.of(new Factory());
    }

    static final class Factory implements StorageFactory {
        @Override
        public String name() {
            return "sqlite";
        }

        @Override
        public StorageBackend create(Config config, StorageContext context) {
            return SqliteStorage.open(context);
        }
    }
}
