package io.kvorum.archive;

import io.kvorum.archive.format.Archive;
import io.kvorum.archive.format.ArchiveKey;
import io.kvorum.archive.store.ObjectStore;
import io.kvorum.archive.store.ObjectStores;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.export.Exporter;
import io.kvorum.spi.export.ExporterContext;
import io.kvorum.spi.export.ExporterFactory;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/** Creates the archive exporter if {@code --archive} is set. */
final class ArchiveExporterFactory implements ExporterFactory {
    private final BiFunction<Config, ExporterContext, ObjectStore> stores;

    ArchiveExporterFactory() {
        this(ArchiveExporterFactory::openStore);
    }

    ArchiveExporterFactory(BiFunction<Config, ExporterContext, ObjectStore> stores) {
        this.stores = stores;
    }

    @Override
    public String name() {
        return "archive";
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return ArchiveSettings.ALL;
    }

    @Override
    public boolean enablesItself(Predicate<ConfigKey<?>> isSet) {
        return isSet.test(ArchiveSettings.LOCATION);
    }

    @Override
    public Exporter create(Config config, ExporterContext context) {
        String keyFile = config.get(ArchiveSettings.KEY_FILE);
        ArchiveKey key = keyFile.isEmpty() ? null : ArchiveKey.read(Path.of(keyFile));
        return new ArchiveExporter(new Archive(stores.apply(config, context), key), config, context);
    }

    private static ObjectStore openStore(Config config, ExporterContext context) {
        String location = config.get(ArchiveSettings.LOCATION);
        if (location.isEmpty()) {
            throw new ComponentException("the archive exporter needs a URL, such as --archive=file:///backup/kvorum");
        }
        return ObjectStores.open(location, context::services);
    }
}
