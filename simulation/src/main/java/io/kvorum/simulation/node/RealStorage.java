package io.kvorum.simulation.node;

import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.tck.FixedStorageContext;
import java.util.List;
import java.util.Map;

/** The storage of one simulated disk, on real files: through all lives, until the disk is thrown away. */
final class RealStorage extends ConfiguredStorage {
    private final RealFolder folder;

    /** @param settings texts by name; what is not named has its default */
    RealStorage(StorageFactory factory, Map<String, String> settings, RealFolder folder) {
        super(factory, settings);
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
    public StorageBackend create(Config none, StorageContext context) {
        return folder.open(
                files -> super.create(
                        none,
                        new FixedStorageContext(
                                context.runtime(), files, context.keyspaces(), context.valueBytesRequired())),
                StorageBackend::close);
    }
}
