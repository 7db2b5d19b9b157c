package io.kvorum.engine.apply;

import io.kvorum.engine.progress.WorkCount;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.runtime.Signal;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.state.deferred.DeferringStorage;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;

/**
 * Makes the applied state durable, one flush at a time: who asks while one is under way shares the next one. Apply lane;
 * stages complete there or on the backend's thread. A failed flush stops the node.
 */
final class Durability {
    private final NodeRuntime runtime;
    private final StorageBackend backend;
    private final LongSupplier appliedIndex;
    private final Signal flushed;
    private final WorkCount flushes = new WorkCount();
    private final Metrics.Histogram durations;
    private CompletableFuture<Long> next;
    private boolean inFlight;
    private long flushedIndex;
    /** Null if no rows are ever withheld. */
    private DeferringStorage deferred;

    Durability(NodeRuntime runtime, Lane lane, StorageBackend backend, LongSupplier appliedIndex) {
        this.runtime = runtime;
        this.backend = backend;
        this.appliedIndex = appliedIndex;
        this.flushedIndex = appliedIndex.getAsLong();
        this.flushed = lane.signal(this::onFlushed);
        this.durations = runtime.metrics()
                .histogram(
                        "etcd_disk_backend_commit_duration_seconds",
                        "Time to flush the storage to disk.",
                        Metrics.doublingBuckets(0.001, 14));
    }

    /** Before the first request. */
    void use(DeferringStorage storage) {
        deferred = storage;
    }

    WorkCount flushes() {
        return flushes;
    }

    /** Completes with an applied index that is durable, no lower than the present one. May wait for the log, but delays no other flush. */
    CompletionStage<Long> request() {
        if (deferred == null) {
            return requestSynced();
        }
        CompletableFuture<Void> passedOn = new CompletableFuture<>();
        deferred.afterWithheld(() -> passedOn.complete(null));
        return passedOn.thenCompose(nothing -> requestSynced());
    }

    /** Flushes the entries that the log has synced, and completes with the last one. */
    CompletionStage<Long> requestSynced() {
        if (inFlight) {
            if (next == null) {
                next = new CompletableFuture<>();
            }
            return next;
        }
        CompletableFuture<Long> done = new CompletableFuture<>();
        flush(done);
        return done;
    }

    private void flush(CompletableFuture<Long> done) {
        inFlight = true;
        long flushable = deferred == null ? Long.MAX_VALUE : deferred.flushableIndex();
        long index = Math.max(flushedIndex, Math.min(appliedIndex.getAsLong(), flushable));
        flushedIndex = index;
        flushes.begin();
        long begun = runtime.clock().nanoseconds();
        backend.flush().whenComplete((nothing, failure) -> {
            if (failure != null) {
                runtime.halt("the storage failed to flush the state up to entry " + index, failure);
                done.completeExceptionally(failure);
                return;
            }
            durations.observe((runtime.clock().nanoseconds() - begun) / 1e9);
            flushes.finish();
            flushed.raise();
            done.complete(index);
        });
    }

    private void onFlushed() {
        inFlight = false;
        CompletableFuture<Long> waiting = next;
        next = null;
        if (waiting != null) {
            flush(waiting);
        }
    }
}
