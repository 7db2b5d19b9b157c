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
 * Looks each second whether a thread of RocksDB could not write or merge files: an idle member would not hear of it. RocksDB's listeners do not
 * help, as their Java side refuses the errors of stores without a log.
 */
final class BackgroundErrors {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final String COUNT = "rocksdb.background-errors";

    private final NodeRuntime runtime;
    private final Lane lane;
    private final Health health;
    private final Supplier<Store> present;
    private volatile @Nullable Cancellable timer;
    private volatile boolean closed;

    /** @param present gives the store to look at, entered; throws {@link StorageException} when there is none any more */
    BackgroundErrors(NodeRuntime runtime, Lane lane, Health health, Supplier<Store> present) {
        this.runtime = runtime;
        this.lane = lane;
        this.health = health;
        this.present = present;
    }

    void start() {
        if (!closed) {
            timer = runtime.schedule(lane, PAUSE, this::look);
        }
    }

    private void look() {
        try {
            Store store = present.get();
            try {
                if (store.database().getAggregatedLongProperty(COUNT) > 0) {
                    health.failInBackground(new StorageException(
                            "RocksDB failed to flush or compact its files. Check the free disk space, and see "
                                    + store.directory().resolve("LOG"),
                            null));
                    return;
                }
            } finally {
                store.leave();
            }
        } catch (RocksDBException unknown) {
            throw new IllegalStateException(COUNT, unknown);
        } catch (StorageException over) {
            // Closed, or unusable, which was told of
            return;
        }
        start();
    }

    void close() {
        closed = true;
        Cancellable waiting = timer;
        if (waiting != null) {
            waiting.cancel();
        }
    }
}
