package io.kvorum.state.deferred;

import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageImage;
import io.kvorum.spi.storage.StorageImages;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.StorageStats;
import io.kvorum.spi.storage.WriteBatch;
import java.io.InputStream;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the writer running while a backend waits for disk space. As long as the disk is nearly full, {@code apply} and {@code flush} are
 * queued for a lane of their own, and readers see the queued rows at once. The backend gets the same calls in the same order, one at a time.
 *
 * <p>The writer works off the queue itself, and so waits for space, if the queue is full or if a call needs all earlier batches.
 */
public final class WriteBehindStorage extends OverlaidStorage {
    private final long bytesMax;

    /** A call stays in the queue while it runs, so an empty queue means that the backend has no other writer. */
    private final Queue<Runnable> calls = new ConcurrentLinkedQueue<>();

    private final ReentrantLock calling = new ReentrantLock();
    private final AtomicReference<Overlay> overlay = new AtomicReference<>(Overlay.EMPTY);
    private final AtomicLong bytes = new AtomicLong();
    private volatile BooleanSupplier lacksSpace = () -> false;
    private volatile @Nullable StorageStats lastStats;
    private volatile @Nullable Throwable failure;
    private volatile boolean closed;

    private Runnable wakeUp = () -> {};

    /** @param bytesMax the memory for queued rows */
    public WriteBehindStorage(StorageBackend backend, long bytesMax) {
        super(backend);
        this.bytesMax = bytesMax;
    }

    /**
     * Nothing is queued before this call.
     *
     * @param diskIsNearlyFull evaluated for every batch
     * @param onQueued called by the writer; must have {@link #runQueued} called on another lane
     */
    public void queueWhile(BooleanSupplier diskIsNearlyFull, Runnable onQueued) {
        wakeUp = onQueued;
        lacksSpace = diskIsNearlyFull;
    }

    /** Estimated memory of the queued rows. Any thread. */
    public long bytes() {
        return bytes.get();
    }

    /** Whether background work should pause, to leave the rest of the queue to clients. Any thread. */
    public boolean isBackedUp() {
        return bytes.get() > bytesMax / 2;
    }

    @Override
    Overlay overlay() {
        return Objects.requireNonNull(overlay.get());
    }

    @Override
    public void apply(WriteBatch batch) {
        long size = Overlay.heapBytes(batch);
        if (!lacksSpace.getAsBoolean() || bytes.get() + size > bytesMax) {
            drain();
            backend.apply(batch);
            return;
        }
        WriteBatch copy = Overlay.copyOf(batch);
        bytes.addAndGet(size);
        overlay.updateAndGet(rows -> rows.with(copy));
        enqueue(() -> {
            // In this order, so that a reader finds each row in at least one of the two.
            backend.apply(copy);
            overlay.updateAndGet(rows -> rows.without(copy));
            bytes.addAndGet(-size);
        });
    }

    @Override
    public CompletionStage<Void> flush() {
        if (!lacksSpace.getAsBoolean()) {
            drain();
            return backend.flush();
        }
        CompletableFuture<Void> flushed = new CompletableFuture<>();
        enqueue(() -> backend.flush().whenComplete((nothing, cause) -> {
            if (cause == null) {
                flushed.complete(null);
            } else {
                flushed.completeExceptionally(cause);
            }
        }));
        return flushed;
    }

    private void enqueue(Runnable call) {
        requireUsable();
        calls.add(call);
        wakeUp.run();
    }

    /** Passes the queued calls to the backend. Blocks while it waits for space, and throws if it fails. */
    public void runQueued() {
        try {
            drain();
        } catch (RuntimeException cause) {
            // Closing the backend cancels a wait for space.
            if (!closed) {
                throw cause;
            }
        }
    }

    /** Returns when the backend has had all calls that were queued before. Any thread. */
    private void drain() {
        if (calls.isEmpty()) {
            return;
        }
        calling.lock();
        try {
            for (Runnable call = calls.peek(); call != null; call = calls.peek()) {
                requireUsable();
                run(call);
                calls.remove();
            }
        } finally {
            calling.unlock();
        }
    }

    /** A failed call stays in the queue, but is never repeated, and no later call overtakes it (STO-9). */
    private void run(Runnable call) {
        try {
            call.run();
        } catch (RuntimeException | Error cause) {
            failure = cause;
            throw cause;
        }
    }

    private void requireUsable() {
        Throwable cause = failure;
        if (cause != null) {
            throw new StorageException("an earlier write to the storage has failed: " + cause.getMessage(), cause);
        }
        if (closed) {
            throw new StorageException("the storage is closed", null);
        }
    }

    /** The member asks on the writer's lane, and a backend may compute its sizes under the lock that a waiting write holds. */
    @Override
    public StorageStats stats() {
        StorageStats stats = lastStats;
        if (stats == null || calls.isEmpty()) {
            stats = backend.stats();
            lastStats = stats;
        }
        return stats;
    }

    @Override
    public StorageSnapshot snapshot() {
        drain();
        return backend.snapshot();
    }

    @Override
    public LoadedRows load(SortedRows rows) {
        return beforeInstall(this::drain, backend.load(rows));
    }

    @Override
    public void replaceAll(SortedRows rows) {
        drain();
        backend.replaceAll(rows);
    }

    @Override
    public Optional<StorageImages> images() {
        return backend.images().map(images -> new StorageImages() {
            @Override
            public String format() {
                return images.format();
            }

            @Override
            public StorageImage open() {
                drain();
                return images.open();
            }

            @Override
            public LoadedRows load(InputStream image, Function<SortedRows, WriteBatch> reader) {
                return beforeInstall(WriteBehindStorage.this::drain, images.load(image, reader));
            }
        });
    }

    /** Drops the queued rows, which no flush has covered. */
    @Override
    public void close() {
        closed = true;
        backend.close();
    }
}
