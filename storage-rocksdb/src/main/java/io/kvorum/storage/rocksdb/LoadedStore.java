package io.kvorum.storage.rocksdb;

import io.kvorum.spi.storage.LoadedRows;
import org.jspecify.annotations.Nullable;

/** A store beside the present one, until it takes its place or is thrown away. */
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
        // Whatever comes of it: it may count already when something fails behind the switch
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
