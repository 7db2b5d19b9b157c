package io.kvorum.storage.rocksdb;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageFactory;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.rocksdb.RocksDBException;
import org.rocksdb.Status;

/** Opens the backend. */
final class RocksDbStorageFactory implements StorageFactory {
    @Override
    public String name() {
        return "rocksdb";
    }

    @Override
    public List<ConfigKey<?>> configKeys() {
        return RocksDbSettings.KEYS;
    }

    @Override
    public StorageBackend create(Config config, StorageContext context) {
        if (context.valueBytesRequired() > RocksDbStorage.VALUE_BYTES_MAX) {
            throw new ComponentException("storage rocksdb supports values of up to " + RocksDbStorage.VALUE_BYTES_MAX
                    + " bytes, but " + context.valueBytesRequired() + " are required: lower --max-request-bytes");
        }
        Natives.load();
        try {
            return RocksDbStorage.open(context, RocksDbSettings.of(config));
        } catch (IOException failed) {
            throw cannotOpen(context, failed);
        } catch (RocksDBException failed) {
            Status status = failed.getStatus();
            if (status != null && status.getCode() == Status.Code.Corruption) {
                throw Health.exception(
                        "cannot open the RocksDB database in " + context.directory(),
                        status,
                        String.valueOf(failed.getMessage()),
                        failed);
            }
            throw cannotOpen(context, failed);
        }
    }

    private static ComponentException cannotOpen(StorageContext context, Exception failed) {
        return new ComponentException(
                "cannot open storage rocksdb in " + context.directory() + ": " + failed.getMessage(), failed);
    }

    @Override
    public Optional<StorageBackend> view(Config config, StorageContext context) {
        Natives.load();
        return Optional.of(LinkedCopy.open(context, linked -> create(config, linked)));
    }
}
