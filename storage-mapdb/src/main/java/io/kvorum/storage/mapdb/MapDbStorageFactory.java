package io.kvorum.storage.mapdb;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.storage.RescuedStorage;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.Volumes;
import io.kvorum.storage.mapdb.disk.StorageFileDamage;
import io.kvorum.storage.mapdb.disk.StorageSettings;
import io.kvorum.storage.mapdb.page.PageStore;
import io.kvorum.storage.mapdb.rescue.MapDbRescue;
import io.kvorum.storage.mapdb.tree.Damage;
import io.kvorum.storage.mapdb.value.ValueRescue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Opens the backend on the volume of its context. */
final class MapDbStorageFactory implements StorageFactory {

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
        return open(context.volume(), config, context, false);
    }

    @Override
    public Optional<StorageBackend> view(Config config, StorageContext context) {
        return Optional.of(open(Volumes.readOnly(context.volume()), config, context, true));
    }

    @Override
    public Optional<RescuedStorage> rescue(Config config, StorageContext context, RescuedStorage.RowFormats formats) {
        Volume unchanged = Volumes.readOnly(context.volume());
        try {
            Path current = new Generations(unchanged, context.directory()).current();
            if (current == null) {
                return Optional.empty();
            }
            ValueRescue values = new ValueRescue(unchanged, context.directory(), Generations.number(current));
            PageStore pages = PageStore.open(unchanged, current, StorageSettings.of(config), damage -> {});
            try {
                pages.restoreDamagedPages();
                return Optional.of(new MapDbRescue(pages, values, context.keyspaces(), formats));
            } catch (IOException | RuntimeException failed) {
                pages.close();
                throw failed;
            }
        } catch (IOException failed) {
            throw Damage.ofFile("reading " + context.directory() + " failed", failed);
        }
    }

    private static StorageBackend open(Volume files, Config config, StorageContext context, boolean isView) {
        if (context.valueBytesRequired() > MapDbStorage.VALUE_BYTES_MAX) {
            throw new ComponentException("storage mapdb supports values of up to " + MapDbStorage.VALUE_BYTES_MAX
                    + " bytes, but " + context.valueBytesRequired() + " are required: lower --max-request-bytes");
        }
        try {
            return MapDbStorage.open(files, StorageSettings.of(config), context, isView);
        } catch (StorageFileDamage damage) {
            throw new StorageCorruptionException(damage.getMessage(), damage);
        } catch (IOException failed) {
            throw cannotOpen(context, failed);
        } catch (UncheckedIOException failed) {
            throw cannotOpen(context, failed.getCause());
        }
    }

    private static ComponentException cannotOpen(StorageContext context, IOException failed) {
        String advice = failed instanceof AccessDeniedException
                ? ": permission denied; make the member's user the owner of all files there"
                : "";
        return new ComponentException(
                "storage mapdb cannot be opened in " + context.directory() + ": " + failed.getMessage() + advice,
                failed);
    }
}
