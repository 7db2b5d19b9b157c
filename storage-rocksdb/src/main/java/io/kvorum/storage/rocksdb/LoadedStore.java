package io.kvorum.storage.rocksdb;

import io.kvorum.spi.storage.LoadedRows;
import org.jspecify.annotations.Nullable;

/** A newly loaded store, until it replaces the current one or is discarded. */
final class LoadedStore implements LoadedRows {
    private final RocksDbStorage storage;
    private @Nullable Store waiting;

    LoadedStore(RocksDbStorage storage, Store waiting) {
        this.storage = storage;
        this.waiting = waiting;
    }

    @Override
    public synchronized void install() {
        Store loaded = waiting;
        if (loaded == null) {
            throw new IllegalStateException("the loaded rows were already installed or discarded");
        }
        // Clear it first: if a step after the switch fails, the store is already active and must not be discarded
        waiting = null;
        storage.replaceBy(loaded);
    }

    @Override
    public synchronized void close() {
        Store unwanted = waiting;
        waiting = null;
        if (unwanted != null) {
            storage.discard(unwanted);
        }
    }
}
