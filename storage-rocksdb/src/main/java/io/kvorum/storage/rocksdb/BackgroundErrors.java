package io.kvorum.storage.rocksdb;

import io.kvorum.spi.runtime.Cancellable;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.StorageException;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;

/**
 * Checks every second whether a background flush or compaction has failed, which an idle member would not notice
 * otherwise. RocksDB's event listeners do not help: their Java binding rejects the errors of stores without a WAL.
 */
final class BackgroundErrors {
    private static final Duration CHECK_INTERVAL = Duration.ofSeconds(1);
    private static final String COUNT = "rocksdb.background-errors";

    private final NodeRuntime runtime;
    private final Lane lane;
    private final Health health;
    private final Supplier<Store> currentStore;
    private volatile @Nullable Cancellable timer;
    private volatile boolean closed;

    /** @param currentStore returns the current store, already entered; throws {@link StorageException} if none */
    BackgroundErrors(NodeRuntime runtime, Lane lane, Health health, Supplier<Store> currentStore) {
        this.runtime = runtime;
        this.lane = lane;
        this.health = health;
        this.currentStore = currentStore;
    }

    void start() {
        if (!closed) {
            timer = runtime.schedule(lane, CHECK_INTERVAL, this::check);
        }
    }

    private void check() {
        try {
            Store store = currentStore.get();
            try {
                if (store.database().getAggregatedLongProperty(COUNT) > 0 && hasFailedPermanently(store)) {
                    health.failInBackground(new StorageException(
                            "RocksDB failed to flush or compact its files. Check the disk, and see "
                                    + store.directory().resolve("LOG"),
                            null));
                    return;
                }
            } finally {
                store.leave();
            }
        } catch (RocksDBException unknown) {
            throw new IllegalStateException(COUNT, unknown);
        } catch (StorageException closedOrFailed) {
            // The storage is closed, or its failure has already been reported
            return;
        }
        start();
    }

    /** The count does not give the cause. */
    private static boolean hasFailedPermanently(Store store) {
        try {
            store.requireWritable();
            return false;
        } catch (RocksDBException failed) {
            return !SpaceWait.isLackOfSpace(failed);
        }
    }

    void close() {
        closed = true;
        Cancellable waiting = timer;
        if (waiting != null) {
            waiting.cancel();
        }
    }
}
