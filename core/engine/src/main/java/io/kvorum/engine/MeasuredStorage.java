package io.kvorum.engine;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.Metrics.Histogram;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageImages;
import io.kvorum.spi.storage.StorageSnapshot;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Any backend, with etcd's measurements of what takes long there. */
final class MeasuredStorage extends StorageDecorator {
    private final Clock clock;
    private final Histogram snapshots;
    private final Histogram defragmentations;
    private final AtomicInteger openReads = new AtomicInteger();
    private final AtomicInteger defragmenting = new AtomicInteger();

    MeasuredStorage(StorageBackend backend, NodeRuntime runtime) {
        super(backend);
        this.clock = runtime.clock();
        Metrics metrics = runtime.metrics();
        snapshots = metrics.histogram(
                "etcd_disk_backend_snapshot_duration_seconds",
                "Time for which a storage snapshot stayed open.",
                Metrics.doublingBuckets(0.01, 17));
        defragmentations = metrics.histogram(
                "etcd_disk_backend_defrag_duration_seconds",
                "Time to defragment the storage.",
                Metrics.doublingBuckets(0.1, 13));
        metrics.gauge(
                "etcd_disk_defrag_inflight",
                "1 while the storage is being defragmented, 0 otherwise.",
                () -> Math.min(1, defragmenting.get()));
        metrics.gauge(
                "etcd_mvcc_db_open_read_transactions", "Storage cursors and snapshots that are open.", openReads::get);
    }

    @Override
    public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
        return new CountedCursor(backend.scan(keyspace, range, descending, limit));
    }

    @Override
    public StorageSnapshot snapshot() {
        return new TimedSnapshot(backend.snapshot());
    }

    @Override
    public Optional<StorageImages> images() {
        return backend.images();
    }

    @Override
    public CompletionStage<Void> defragment() {
        long begun = clock.nanoseconds();
        defragmenting.incrementAndGet();
        return defragmentation().whenComplete((nothing, failure) -> {
            defragmenting.decrementAndGet();
            defragmentations.observe((clock.nanoseconds() - begun) / 1e9);
        });
    }

    /** A storage that has failed refuses at once, before its member has ended: callers hear of it as of any failure. */
    private CompletionStage<Void> defragmentation() {
        try {
            return backend.defragment();
        } catch (StorageException failed) {
            return CompletableFuture.failedFuture(failed);
        }
    }

    /** Counts as open until it is closed. */
    private final class CountedCursor implements RowCursor {
        private final RowCursor cursor;
        private boolean closed;

        CountedCursor(RowCursor cursor) {
            this.cursor = cursor;
            openReads.incrementAndGet();
        }

        @Override
        public boolean next() {
            return cursor.next();
        }

        @Override
        public Bytes key() {
            return cursor.key();
        }

        @Override
        public Bytes value() {
            return cursor.value();
        }

        @Override
        public void close() {
            if (!closed) {
                closed = true;
                openReads.decrementAndGet();
            }
            cursor.close();
        }
    }

    /** Counts as open, and its time passes, until it is closed. */
    private final class TimedSnapshot implements StorageSnapshot {
        private final StorageSnapshot snapshot;
        private final long begun = clock.nanoseconds();
        private final AtomicBoolean closed = new AtomicBoolean();

        TimedSnapshot(StorageSnapshot snapshot) {
            this.snapshot = snapshot;
            openReads.incrementAndGet();
        }

        @Override
        public Bytes get(Keyspace keyspace, Bytes key) {
            return snapshot.get(keyspace, key);
        }

        @Override
        public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
            return snapshot.scan(keyspace, range, descending, limit);
        }

        @Override
        public long approximateBytes() {
            return snapshot.approximateBytes();
        }

        @Override
        public void close() {
            if (closed.compareAndSet(false, true)) {
                openReads.decrementAndGet();
                snapshots.observe((clock.nanoseconds() - begun) / 1e9);
            }
            snapshot.close();
        }
    }
}
