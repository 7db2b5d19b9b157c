package io.kvorum.engine.snapshot;

import io.kvorum.spi.consensus.SnapshotMeta;
import io.kvorum.spi.consensus.SnapshotProgress;
import io.kvorum.spi.consensus.SnapshotSink;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageFullException;
import io.kvorum.state.snapshot.DamagedSnapshotException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A snapshot that is loaded beside the current state while it arrives. Sealing waits for the load and verifies the digest, so installing
 * only has to switch to the loaded rows. A failed load is reported by {@link #seal}.
 */
final class IncomingSnapshot implements SnapshotSink {
    static final long PIPE_BYTES = 2 << 20;

    /** A sender resumes well within this time. Until then, the partial load holds disk space and a second key index. */
    static final Duration IDLE_TIMEOUT = Duration.ofMinutes(1);

    private static final Logger LOG = LoggerFactory.getLogger(IncomingSnapshot.class);
    private static final Duration REPORT_INTERVAL = Duration.ofSeconds(5);

    private final SnapshotMeta meta;
    private final NodeRuntime runtime;
    private final Lane applyLane;
    private final Lane loadLane;
    private final boolean pipelined;
    private final Function<InputStream, LoadedRows> loader;
    private final ReceptionMeters meters;
    private final SnapshotPipe pipe;
    private final ArrivingDigest digest;
    private final long begun;
    private final CompletableFuture<Void> loaded = new CompletableFuture<>();
    private volatile long received;
    private volatile long receivedAt;
    private volatile boolean closed;

    // Guarded by this
    private CompletionStage<Void> sealed;
    private LoadedRows rows;

    /** @param loader loads all rows beside the current ones; blocks */
    IncomingSnapshot(
            SnapshotMeta meta,
            NodeRuntime runtime,
            Lane applyLane,
            boolean pipelined,
            Function<InputStream, LoadedRows> loader,
            ReceptionMeters meters) {
        this.meta = meta;
        this.runtime = runtime;
        this.applyLane = applyLane;
        this.loadLane = runtime.lane("snapshot-load", 16, LaneKind.BACKGROUND);
        this.pipelined = pipelined;
        this.loader = loader;
        this.meters = meters;
        this.pipe = new SnapshotPipe(pipelined ? PIPE_BYTES : Long.MAX_VALUE);
        this.digest = new ArrivingDigest(meta);
        this.begun = runtime.clock().nanoseconds();
        this.receivedAt = begun;
    }

    void start() {
        if (pipelined) {
            runtime.schedule(loadLane, Duration.ZERO, this::load);
        }
        runtime.schedule(applyLane, REPORT_INTERVAL, this::report);
    }

    boolean isOf(SnapshotMeta other) {
        return meta.equals(other);
    }

    /** Whether it can still be installed. */
    boolean isActive() {
        return !closed && !loaded.isCompletedExceptionally();
    }

    SnapshotProgress progress() {
        return new SnapshotProgress(
                received, meta.bytes(), Duration.ofNanos(runtime.clock().nanoseconds() - begun));
    }

    @Override
    public long received() {
        return received;
    }

    @Override
    public void write(ByteBuffer chunk) {
        long end = received + chunk.remaining();
        if (closed || end > meta.bytes()) {
            throw new DamagedSnapshotException(
                    closed
                            ? "the snapshot at entry " + meta.index() + " was discarded"
                            : "received more than the announced " + meta.bytes() + " bytes of the snapshot");
        }
        if (digest.isImage() && !isActive()) {
            // Failing now lets the sender switch to rows without sending the rest.
            throw new DamagedSnapshotException("the storage image at entry " + meta.index() + " could not be loaded");
        }
        digest.add(received, chunk);
        pipe.write(chunk);
        receivedAt = runtime.clock().nanoseconds();
        received = end;
    }

    private void report() {
        if (!isActive() || loaded.isDone()) {
            return;
        }
        long idleNanos = received < meta.bytes() ? runtime.clock().nanoseconds() - receivedAt : 0;
        if (idleNanos >= IDLE_TIMEOUT.toNanos()) {
            LOG.warn("discarding the snapshot at entry {}, because its sender has stopped sending it", meta.index());
            cancelLoad();
            return;
        }
        if (idleNanos < REPORT_INTERVAL.toNanos()) {
            LOG.info("receiving the snapshot at entry {}: {}", meta.index(), progress());
        }
        runtime.schedule(applyLane, REPORT_INTERVAL, this::report);
    }

    private void load() {
        if (!isActive()) {
            return;
        }
        try (pipe) {
            LoadedRows result = loader.apply(pipe);
            if (keep(result)) {
                loaded.complete(null);
            } else {
                result.close();
            }
        } catch (RuntimeException failure) {
            if (loaded.completeExceptionally(failure)) {
                LOG.warn("cannot load the snapshot at entry {}: {}", meta.index(), failure.getMessage());
                if (isStorageFailure(failure)) {
                    runtime.halt("failed to store the snapshot received from another member", failure);
                }
            }
        }
    }

    private synchronized boolean keep(LoadedRows result) {
        rows = isActive() ? result : null;
        return rows != null;
    }

    /** Whether this member's storage failed, as opposed to the snapshot. A storage may wrap an exception from reading the snapshot. */
    private static boolean isStorageFailure(RuntimeException failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            if (cause instanceof DamagedSnapshotException
                    || cause instanceof StorageCorruptionException
                    || cause instanceof StorageFullException) {
                return false;
            }
        }
        return failure instanceof StorageException;
    }

    @Override
    public synchronized CompletionStage<Void> seal() {
        if (sealed == null) {
            try {
                digest.verify(received);
            } catch (DamagedSnapshotException damaged) {
                abort();
                sealed = CompletableFuture.failedStage(damaged);
                return sealed;
            }
            pipe.finish();
            if (!pipelined) {
                runtime.schedule(loadLane, Duration.ZERO, this::load);
            }
            sealed = loaded.thenRun(() -> meters.loaded(begun, receivedAt));
        }
        return sealed;
    }

    @Override
    public CompletionStage<Void> install() {
        return seal().thenRunAsync(this::switchRows, task -> runtime.schedule(applyLane, Duration.ZERO, task));
    }

    private void switchRows() {
        try (LoadedRows taken = takeRows()) {
            if (taken == null) {
                throw new CancellationException("the snapshot at entry " + meta.index() + " was discarded");
            }
            taken.install();
        }
    }

    /** Deleting the loaded rows takes time, so it happens on the loading lane. */
    @Override
    public void abort() {
        LoadedRows unused = takeRows();
        cancelLoad();
        if (unused != null && !loadLane.offer(unused::close)) {
            unused.close();
        }
    }

    /** Aborts, and releases loaded rows before it returns, because the storage is closed next. */
    void close() {
        try (LoadedRows unused = takeRows()) {
            cancelLoad();
        }
    }

    private synchronized LoadedRows takeRows() {
        closed = true;
        LoadedRows taken = rows;
        rows = null;
        return taken;
    }

    private void cancelLoad() {
        loaded.completeExceptionally(new CancellationException("loading the snapshot was canceled"));
        pipe.close();
    }
}
