package io.kvorum.state.deferred;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageImages;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.mvcc.row.SpilledRows;
import io.kvorum.state.schema.ImagesDecorator;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Withholds batches from a backend until the log has their entries. Delaying {@code flush} would not be enough, because
 * a backend may make a batch durable at any time (STO-2). Readers see the withheld rows at once. A flush does
 * not cover them, and never waits for the log, which may need that flush to regain space. {@link SpilledRows} are not withheld, because
 * a restart discards them unless the batch that completes them is there.
 *
 * <p>The backend's threading rules apply. Only the writer may call {@link #beginEntries} and {@link #onLogDurable}.
 */
public final class DeferringStorage extends OverlaidStorage {
    private final long bytesMax;
    private final ArrayDeque<Deferred> queue = new ArrayDeque<>();
    private volatile Overlay overlay = Overlay.EMPTY;
    private final AtomicLong bytes = new AtomicLong();
    private long appliedIndex;
    private long passedIndex;
    private long durableIndex = Long.MAX_VALUE;

    /** A batch that needs the log up to {@code index}, and the tasks that wait for it. */
    private static final class Deferred {
        private final long index;
        private final WriteBatch batch;
        private final List<Runnable> waiting = new ArrayList<>(0);

        Deferred(long index, WriteBatch batch) {
            this.index = index;
            this.batch = batch;
        }

        long bytes() {
            return Overlay.heapBytes(batch);
        }
    }

    /** @param bytesMax the memory at which {@link #isFull} becomes true */
    public DeferringStorage(StorageBackend backend, long bytesMax) {
        super(backend);
        this.bytesMax = bytesMax;
    }

    /** The batches from now on depend on the entries up to this index. */
    public void beginEntries(long lastIndex) {
        appliedIndex = lastIndex;
    }

    /** Passes on the batches whose entries are durable in the log. Nothing is withheld before the first call. */
    public void onLogDurable(long index) {
        durableIndex = index;
        while (!queue.isEmpty() && queue.peek().index <= index) {
            Deferred due = queue.remove();
            bytes.addAndGet(-due.bytes());
            // In this order, so that a reader finds each row in at least one of the two.
            backend.apply(due.batch);
            overlay = queue.isEmpty() ? Overlay.EMPTY : overlay.without(due.batch);
            passedIndex = due.index;
            due.waiting.forEach(Runnable::run);
        }
    }

    /** Estimated memory of the withheld rows. Any thread. */
    public long bytes() {
        return bytes.get();
    }

    /** Whether the writer should wait for the log before it applies more. Any thread. */
    public boolean isFull() {
        return bytes() >= bytesMax;
    }

    @Override
    public void apply(WriteBatch batch) {
        if (SpilledRows.isSpill(batch)) {
            backend.apply(batch);
            return;
        }
        if (queue.isEmpty() && appliedIndex <= durableIndex) {
            backend.apply(batch);
            passedIndex = appliedIndex;
            return;
        }
        Deferred deferred = new Deferred(appliedIndex, Overlay.copyOf(batch));
        queue.add(deferred);
        bytes.addAndGet(deferred.bytes());
        overlay = overlay.with(deferred.batch);
    }

    /** An index up to which a flush would now cover the entries; {@link Long#MAX_VALUE} if nothing is withheld. Writer only. */
    public long flushableIndex() {
        return queue.isEmpty() ? Long.MAX_VALUE : passedIndex;
    }

    /** Runs a task on the writer's thread as soon as the backend has all batches so far. Writer only. */
    public void afterWithheld(Runnable task) {
        if (queue.isEmpty()) {
            task.run();
        } else {
            queue.getLast().waiting.add(task);
        }
    }

    @Override
    Overlay overlay() {
        return overlay;
    }

    @Override
    public StorageSnapshot snapshot() {
        return overlay.isEmpty() ? backend.snapshot() : new Snapshot(overlay, backend.snapshot(), bytes());
    }

    @Override
    public LoadedRows load(SortedRows rows) {
        return guarded(backend.load(rows));
    }

    /** An image lacks the withheld batches, so the caller must read the applied index from the image's rows. */
    @Override
    public Optional<StorageImages> images() {
        return backend.images().map(images -> new ImagesDecorator(images) {
            @Override
            public LoadedRows load(InputStream image, Function<SortedRows, WriteBatch> reader) {
                return guarded(images.load(image, reader));
            }
        });
    }

    private LoadedRows guarded(LoadedRows loaded) {
        return beforeInstall(this::requireNothingWithheld, loaded);
    }

    @Override
    public void replaceAll(SortedRows rows) {
        requireNothingWithheld();
        backend.replaceAll(rows);
    }

    private void requireNothingWithheld() {
        if (!queue.isEmpty()) {
            throw new IllegalStateException("a snapshot is being installed, but the log is durable only up to entry "
                    + durableIndex + " of " + appliedIndex + " applied entries");
        }
    }

    private record Snapshot(Overlay overlay, StorageSnapshot stored, long overlayBytes) implements StorageSnapshot {
        @Override
        public @Nullable Bytes get(Keyspace keyspace, Bytes key) {
            Overlay.Row row = overlay.find(keyspace, key);
            return row == null ? stored.get(keyspace, key) : row.value();
        }

        @Override
        public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
            return overlay.scan(
                    keyspace, range, descending, limit, rows -> stored.scan(keyspace, range, descending, rows));
        }

        @Override
        public long approximateBytes() {
            return stored.approximateBytes() + overlayBytes;
        }

        @Override
        public void close() {
            stored.close();
        }
    }
}
