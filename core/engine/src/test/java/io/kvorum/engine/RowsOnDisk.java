package io.kvorum.engine;

import io.kvorum.memory.MemoryPlugin;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.spi.storage.StorageLimits;
import io.kvorum.spi.storage.StorageStats;
import java.util.function.UnaryOperator;

/**
 * The in-memory storage, whose rows count as being on a disk.
 *
 * @param sizes converts the sizes of the rows to those on the disk
 */
record RowsOnDisk(UnaryOperator<StorageStats> sizes) implements StorageFactory {
    /** A member rejects writes when its disk has less free space. */
    static final long RESERVE_BYTES = 64 << 20;

    @Override
    public String name() {
        return "test";
    }

    @Override
    public StorageBackend create(Config config, StorageContext context) {
        return new StorageDecorator(new MemoryPlugin().storageFactories().get(0).create(config, context)) {
            @Override
            public StorageStats stats() {
                return sizes.apply(super.stats());
            }

            @Override
            public long heapBytes() {
                return 0;
            }

            @Override
            public StorageLimits limits() {
                return new StorageLimits(Integer.MAX_VALUE, true);
            }
        };
    }
}
