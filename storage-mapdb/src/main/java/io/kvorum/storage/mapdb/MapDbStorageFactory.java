package io.kvorum.storage.mapdb;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.storage.mapdb.disk.StorageFileDamage;
import io.kvorum.storage.mapdb.disk.StorageSettings;
import io.kvorum.storage.mapdb.disk.StoreFiles;
import io.kvorum.storage.mapdb.disk.UnchangedFiles;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Opens the backend on the files it is given. */
final class MapDbStorageFactory implements StorageFactory {
    private final StoreFiles files;

    MapDbStorageFactory(StoreFiles files) {
        this.files = files;
    }

    @Override
    public String name() {
        return "mapdb";
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return StorageSettings.KEYS;
    }

    @Override
    public StorageBackend create(Config config, StorageContext context) {
        return open(files.pinnedTo(context.directory()), config, context, false);
    }

    @Override
    public Optional<StorageBackend> view(Config config, StorageContext context) {
        return Optional.of(open(new UnchangedFiles(), config, context, true));
    }

    private static StorageBackend open(StoreFiles files, Config config, StorageContext context, boolean isView) {
        if (context.valueBytesRequired() > MapDbStorage.VALUE_BYTES_MAX) {
            throw new ComponentException("storage mapdb supports values of up to " + MapDbStorage.VALUE_BYTES_MAX
                    + " bytes, but " + context.valueBytesRequired() + " are required: lower --max-request-bytes");
        }
        try {
            return MapDbStorage.open(files, StorageSettings.of(config), context, isView);
        } catch (StorageFileDamage damage) {
            throw new StorageCorruptionException(damage.getMessage(), damage);
        } catch (IOException failed) {
            throw new ComponentException(
                    "storage mapdb cannot be opened in " + context.directory() + ": " + failed.getMessage(), failed);
        }
    }
}
