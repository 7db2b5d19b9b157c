package io.kvorum.simulation.node;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.storage.RescuedStorage;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageFactory;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A storage factory with fixed settings. It declares none itself, because a simulated member passes only defaults. */
class ConfiguredStorage implements StorageFactory {
    private final StorageFactory factory;
    private final Config config;

    ConfiguredStorage(StorageFactory factory, Map<String, String> settings) {
        this.factory = factory;
        this.config = RealStorage.config("storage", factory.configKeys(), settings);
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return List.of();
    }

    @Override
    public String name() {
        return factory.name();
    }

    @Override
    public Optional<StorageBackend> view(Config none, StorageContext context) {
        return factory.view(config, context);
    }

    @Override
    public Optional<RescuedStorage> rescue(Config none, StorageContext context, RescuedStorage.RowFormats formats) {
        return factory.rescue(config, context, formats);
    }

    @Override
    public StorageBackend create(Config none, StorageContext context) {
        return factory.create(config, context);
    }
}
