package io.kvorum.simulation.node;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.storage.RescuedStorage;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.tck.FixedStorageContext;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The storage of one simulated disk, on real files: through all lives, until the disk is thrown away. */
final class RealStorage implements StorageFactory {
    private final StorageFactory factory;
    private final Config config;
    private final RealFolder folder;

    /** @param settings texts by name; what is not named has its default */
    RealStorage(StorageFactory factory, Map<String, String> settings, RealFolder folder) {
        this.factory = factory;
        this.config = config("storage", factory.configKeys(), settings);
        this.folder = folder;
    }

    static Config config(String kind, List<ConfigKey<?>> keys, Map<String, String> settings) {
        Config.Builder config = Config.builder(keys);
        settings.forEach((name, text) -> config.parse(
                keys.stream()
                        .filter(key -> key.name().equals(name))
                        .findFirst()
                        .orElseThrow(() -> new IllegalArgumentException("the " + kind + " has no setting " + name)),
                text));
        return config.build();
    }

    @Override
    public String name() {
        return factory.name();
    }

    /** None are to be given any more. */
    @Override
    public List<ConfigKey<?>> configKeys() {
        return List.of();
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
        return folder.open(
                files -> factory.create(
                        config,
                        new FixedStorageContext(
                                context.runtime(), files, context.keyspaces(), context.valueBytesRequired())),
                StorageBackend::close);
    }
}
