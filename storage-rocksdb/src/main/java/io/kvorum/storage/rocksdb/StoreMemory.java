package io.kvorum.storage.rocksdb;

import org.rocksdb.Cache;
import org.rocksdb.LRUCache;

/**
 * The native memory that all stores of one backend share. Besides the current store, a backend can have checkpoints, a
 * store being loaded, and replaced stores that still have readers.
 */
final class StoreMemory implements AutoCloseable {
    private final RocksDbSettings settings;
    private final Cache blocks;

    StoreMemory(RocksDbSettings settings) {
        this.settings = settings;
        this.blocks = new LRUCache(settings.blockCacheBytes());
    }

    RocksDbSettings settings() {
        return settings;
    }

    Cache blocks() {
        return blocks;
    }

    /** Call after all stores are closed. */
    @Override
    public void close() {
        blocks.close();
    }
}
