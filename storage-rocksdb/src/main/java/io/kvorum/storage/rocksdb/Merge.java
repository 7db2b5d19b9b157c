package io.kvorum.storage.rocksdb;

import io.kvorum.spi.storage.StorageException;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.rocksdb.CompactRangeOptions;
import org.rocksdb.CompactRangeOptions.BottommostLevelCompaction;
import org.rocksdb.RocksDBException;

/** Compacts all files of a store to reclaim the space of deleted rows (STO-10), concurrently with reads and writes. */
final class Merge implements Runnable {
    private final RocksDbStorage storage;
    private final CompletableFuture<Void> stage = new CompletableFuture<>();
    private final CompactRangeOptions options = new CompactRangeOptions()
            .setExclusiveManualCompaction(false)
            .setBottommostLevelCompaction(BottommostLevelCompaction.kForceOptimized);
    private boolean ended;
    private volatile boolean cancelled;

    Merge(RocksDbStorage storage) {
        this.storage = storage;
    }

    CompletableFuture<Void> stage() {
        return stage;
    }

    @Override
    public void run() {
        Throwable failure = null;
        try {
            Store store = storage.hold();
            try {
                merge(store);
            } finally {
                store.leave();
            }
        } catch (RuntimeException failed) {
            failure = failed;
        }
        end();
        if (failure == null) {
            stage.complete(null);
        } else {
            stage.completeExceptionally(failure);
        }
    }

    private void merge(Store store) {
        for (Column column : store.columns()) {
            try {
                requireNotCancelled();
                store.health().requireDirectoryInPlace();
                // A manual compaction requests a flush first.
                store.requireWritable();
                store.database().compactRange(column.handle(), null, null, options);
            } catch (RocksDBException failed) {
                requireNotCancelled();
                throw store.health().fail("RocksDB failed to compact the files in " + store.directory(), failed);
            }
        }
    }

    private void requireNotCancelled() {
        if (cancelled) {
            throw new CancellationException("defragmentation was cancelled");
        }
    }

    private synchronized void end() {
        ended = true;
        options.close();
        storage.ended(this);
    }

    /** Requests cancellation without waiting for it. Thread-safe. */
    synchronized void cancel() {
        cancelled = true;
        if (!ended) {
            options.setCanceled(true);
        }
    }

    /** Fails a compaction that will never run. */
    void drop(StorageException reason) {
        end();
        stage.completeExceptionally(reason);
    }
}
