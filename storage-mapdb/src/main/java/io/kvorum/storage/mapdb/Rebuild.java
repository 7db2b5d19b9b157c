package io.kvorum.storage.mapdb;

import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.storage.mapdb.disk.FreeSpace;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies the live rows to a new store while the old one serves: snapshot, bulk load, rounds of catching up, switch
 * (STO-10). A tree never gives back the space of what was deleted from it.
 *
 * <p>The new store shares the value files of the old one, so only references are copied. If value files are disabled, it gets the values
 * themselves and has format 1.
 *
 * <p>The writer moves to the new store at once. The first commit of that store then makes it the one that counts after a crash, so
 * no flush completes earlier, and nothing is synced under the writer's lock.
 *
 * <p>What goes wrong before the switch costs only the rebuild: the new store is deleted, the old one was not touched.
 */
final class Rebuild implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(Rebuild.class);
    private static final int ROUNDS_MAX = 8;
    private static final long SPACE_CHECK_BYTES = 256 << 10;
    private static final long UNCOMMITTED_BYTES_MAX = 2L << 20;

    private final MapDbStorage storage;
    private final ValueCollector collector;
    private final boolean sharesValues;
    private final boolean requested;
    private final CompletableFuture<Void> stage = new CompletableFuture<>();
    private volatile boolean cancelled;
    private long reserve;
    private Generation next;

    /** @param requested whether an operator asked for it; only then is the dead space in the value files reclaimed too */
    Rebuild(MapDbStorage storage, ValueCollector collector, boolean requested) {
        this.collector = collector;
        this.sharesValues = storage.factory().usesValueFiles();
        this.requested = requested;
        this.storage = storage;
    }

    boolean isRequested() {
        return requested;
    }

    CompletableFuture<Void> stage() {
        return stage;
    }

    @Override
    public synchronized void run() {
        Throwable failure = null;
        try {
            requireWanted();
            rebuild();
        } catch (IOException | RuntimeException | Error failed) {
            if (!cancelled) {
                LOG.warn("failed to rebuild the store; it stays in use unchanged: {}", failed.toString());
            }
            failure = failed;
        }
        try {
            storage.discard(next);
        } catch (RuntimeException failed) {
            failure = failed;
        }
        next = null;
        storage.endRebuild(this);
        if (failure == null) {
            stage.complete(null);
        } else {
            stage.completeExceptionally(failure);
        }
    }

    private void rebuild() throws IOException {
        if (sharesValues && requested) {
            collector.defragment(this::requireWanted);
        }
        long copied;
        try (Reading reading = storage.read()) {
            copied = reading.generation().rebuiltBytes(sharesValues);
        }
        if (!requested && storage.space().bytes() >= AutoDefragmenter.WRITABLE_BYTES) {
            // An automatic rebuild must not make the member reject writes, but may end that.
            reserve = Math.min(
                    AutoDefragmenter.RESERVE_BYTES, AutoDefragmenter.WRITABLE_BYTES - FreeSpace.RESERVE_BYTES + copied);
        }
        requireRoom(copied);
        try (MapDbSnapshot snapshot = storage.beginRebuild()) {
            List<Keyspace> keyspaces = storage.usable().keyspaces();
            next = sharesValues
                    ? storage.factory().create(storage.usable().values())
                    : storage.factory().create();
            BulkLoad load = new BulkLoad(next, keyspaces);
            for (Keyspace keyspace : keyspaces) {
                copy(snapshot, keyspace, load);
            }
            load.finish();
        }
        next.seal(storage.files());
        catchUp();
        next.values().sync();
        next.commit(next.freeze());
        storage.prepareSwitch(this, next);
        catchUp();
        requireRoom(0);
        // The last reader deletes the old files, which the writer must not wait for
        try (Reading old = storage.read()) {
            storage.finishRebuild(this, old, next);
        }
    }

    private void catchUp() throws IOException {
        int round = 0;
        do {
            ChangedKeys changed = storage.takeChangedKeys();
            try (Reading present = storage.read()) {
                changed.copy(present, next, UNCOMMITTED_BYTES_MAX, () -> {
                    requireWanted();
                    storage.space().require(reserve);
                });
            }
        } while (++round < ROUNDS_MAX && !storage.hasFewChangedKeys());
    }

    /** An open snapshot keeps the old files, so the copy's space does not return until its reader ends, or is cancelled for that space. */
    private void requireRoom(long copied) throws IOException {
        boolean pinned = !requested && storage.usable().hasSnapshots();
        storage.space().require(copied + (pinned ? AutoDefragmenter.RESERVE_BYTES : reserve));
    }

    /** From now on the new store is the storage's: after a failure it may be the one that counts. */
    void handOver() {
        next = null;
    }

    private void copy(MapDbSnapshot snapshot, Keyspace keyspace, BulkLoad load) throws IOException {
        try (RowCursor rows = sharesValues
                ? snapshot.scanStored(keyspace, KeyRange.ALL, false, Integer.MAX_VALUE, () -> {})
                : snapshot.scan(keyspace, KeyRange.ALL, false, Integer.MAX_VALUE)) {
            long unchecked = 0;
            while (rows.next()) {
                requireWanted();
                unchecked += rows.key().length() + rows.value().length();
                if (unchecked >= SPACE_CHECK_BYTES) {
                    unchecked = 0;
                    storage.space().require(reserve);
                }
                load.storedRow(keyspace, rows.key(), rows.value());
            }
        }
    }

    void requireWanted() {
        if (cancelled) {
            throw new CancellationException("the rebuild was canceled");
        }
    }

    /** Stops it soon; the new store is deleted by the time its stage completes. */
    void cancel() {
        cancelled = true;
    }

    /** Returns when it does not run, or not any more. Not to be called with the writer's lock. */
    synchronized void awaitEnd() {}
}
