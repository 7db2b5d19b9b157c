package io.kvorum.storage.mapdb;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.LaneKind;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageLimits;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.StorageStats;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.storage.mapdb.disk.StorageSettings;
import io.kvorum.storage.mapdb.disk.StoreFiles;
import io.kvorum.storage.mapdb.page.PageStore;
import io.kvorum.storage.mapdb.tree.Damage;
import io.kvorum.storage.mapdb.tree.Tree;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;

/**
 * Rows in MapDB trees over {@link PageStore pages that change only by whole commits}.
 *
 * <p>The writer changes trees in memory; a flush freezes what changed, in constant time, and the lane
 * {@code storage-flush} commits it while the writer goes on. Readers use no lock of ours and no channel. A rebuild, which
 * is how space of deleted rows comes back, runs on the lane {@code storage-rebuild}; it takes the writer's lock for its
 * snapshot and for the switch only.
 */
final class MapDbStorage implements StorageBackend {
    /** What MapDB can put together from the parts of a record, with distance. */
    static final long VALUE_BYTES_MAX = 256L << 20;

    private final StoreFiles files;
    private final StorageSettings settings;
    private final Generations generations;
    private final StorageContext context;
    private final Lane flushLane;
    private final Lane rebuildLane;
    private final ReentrantLock writer = new ReentrantLock();
    private final AtomicReference<StorageException> failure = new AtomicReference<>();
    private final AtomicReference<Rebuild> rebuild = new AtomicReference<>();
    private final Scrub scrub;
    private final Metrics.Counter damages;
    private volatile Generation current;
    private volatile boolean closed;

    /** Guarded by the writer's lock: the commit on its way or the last one; null at first. */
    private Commit commit;

    /** Guarded by the writer's lock: null unless a rebuild runs. */
    private ChangedKeys changedKeys;

    private MapDbStorage(StoreFiles files, StorageSettings settings, Generations generations, StorageContext context) {
        this.files = files;
        this.settings = settings;
        this.generations = generations;
        this.context = context;
        this.flushLane = context.runtime().lane("storage-flush", 16);
        this.rebuildLane = context.runtime().lane("storage-rebuild", 4, LaneKind.BACKGROUND);
        this.scrub = new Scrub(context.runtime(), rebuildLane, settings.scrubBytesPerSecond(), this::hold);
        this.damages = context.runtime()
                .metrics()
                .counter(
                        "kvorum_storage_damages_total",
                        "Number of times that corruption was detected in the storage's files.");
        context.runtime()
                .metrics()
                .gauge(
                        "kvorum_storage_journal_bytes",
                        "Size of the storage's journal, to which changes are written before the data file.",
                        this::journalBytes);
    }

    private long journalBytes() {
        Generation present = current;
        return present == null ? 0 : present.journalBytes();
    }

    /** Recovers what is in the directory, or begins there. */
    static MapDbStorage open(StoreFiles files, StorageSettings settings, StorageContext context) throws IOException {
        if (!files.exists(context.directory())) {
            files.createDirectory(context.directory());
            files.syncDirectory(context.directory().toAbsolutePath().getParent());
        }
        Generations generations = new Generations(files, context.directory());
        MapDbStorage storage = new MapDbStorage(files, settings, generations, context);
        Path present = generations.current();
        if (present == null) {
            Generation created = storage.newGeneration();
            created.createMissing(context.keyspaces());
            created.seal(files);
            generations.prepareSwitch(created.directory());
            generations.switchTo(created.directory());
            storage.current = created;
        } else {
            storage.current = Generation.open(files, present, settings, storage::onDamage);
            storage.current.createMissing(context.keyspaces());
        }
        generations.deleteOthers();
        storage.scrub.start();
        return storage;
    }

    /** An empty store in a directory of its own. Any thread. */
    Generation newGeneration() throws IOException {
        return Generation.create(
                files,
                generations.allocate(),
                settings,
                context.runtime().secureRandom().nextLong(),
                this::onDamage);
    }

    StoreFiles files() {
        return files;
    }

    @Override
    public void apply(WriteBatch batch) {
        writer.lock();
        try {
            Generation generation = usable();
            applyTo(generation, batch);
            if (changedKeys != null) {
                changedKeys.add(batch);
            }
            if (generation.uncommittedBytes() > settings.uncommittedBytesMax()) {
                startCommit(generation);
            }
        } finally {
            writer.unlock();
        }
    }

    private void applyTo(Generation generation, WriteBatch batch) {
        Keyspace keyspace = null;
        Tree tree = null;
        try {
            for (int i = 0; i < batch.size(); i++) {
                if (batch.keyspace(i) != keyspace) {
                    keyspace = batch.keyspace(i);
                    tree = generation.tree(keyspace);
                }
                Bytes value = batch.value(i);
                if (value != null) {
                    tree.put(batch.key(i), value);
                } else if (tree.delete(batch.key(i))) {
                    generation.noteDeleted(keyspace);
                }
            }
        } catch (RuntimeException | Error failed) {
            // Part of the batch is in the trees and cannot be taken back
            throw fail(Damage.of("a row written by a batch", failed));
        }
    }

    @Override
    public CompletionStage<Void> flush() {
        writer.lock();
        try {
            return startCommit(usable()).stage();
        } finally {
            writer.unlock();
        }
    }

    private Commit startCommit(Generation generation) {
        endCommit();
        commit = new Commit(generation, generation.freeze(), this::fail);
        if (!flushLane.offer(commit)) {
            commit.run();
        }
        return commit;
    }

    private void endCommit() {
        if (commit != null) {
            commit.finish();
        }
    }

    @Override
    public Bytes get(Keyspace keyspace, Bytes key) {
        Generation generation = hold();
        try {
            return get(generation.tree(keyspace), key);
        } finally {
            generation.letGo();
        }
    }

    private static Bytes get(Tree tree, Bytes key) {
        try {
            return tree.get(key);
        } catch (RuntimeException | Error failed) {
            throw Damage.of("row " + key + " of keyspace " + tree.keyspace().name(), failed);
        }
    }

    @Override
    public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
        if (descending) {
            // MapDB loses rows on the way back while others are written: so these are of a state that stands still.
            MapDbSnapshot still = snapshot();
            return opened(end -> still.scan(keyspace, range, true, limit, end), still::close);
        }
        Generation generation = hold();
        return opened(end -> scan(generation.tree(keyspace), range, limit, end), generation::letGo);
    }

    /** A cursor whose {@code end} comes with its close, or at once if it cannot be opened. */
    private static RowCursor opened(Function<Runnable, RowCursor> cursor, Runnable end) {
        try {
            return cursor.apply(end);
        } catch (RuntimeException | Error failed) {
            end.run();
            throw failed;
        }
    }

    private RowCursor scan(Tree tree, KeyRange range, int limit, Runnable end) {
        try {
            return tree.scan(range, false, limit, this::usable, end);
        } catch (RuntimeException | Error failed) {
            throw Damage.of(
                    "rows from " + range.from() + " of keyspace "
                            + tree.keyspace().name(),
                    failed);
        }
    }

    @Override
    public MapDbSnapshot snapshot() {
        writer.lock();
        try {
            return usable().snapshot(settings.pinnedBytesMax());
        } finally {
            writer.unlock();
        }
    }

    @Override
    public LoadedRows load(SortedRows rows) {
        List<Keyspace> keyspaces = usable().keyspaces();
        Generation next = null;
        try {
            next = newGeneration();
            BulkLoad load = new BulkLoad(next, keyspaces);
            while (rows.next()) {
                load.row(rows.keyspace(), rows.key(), rows.value());
            }
            load.finish();
            next.seal(files);
            return new LoadedGeneration(this, next);
        } catch (IOException failed) {
            throw fail(Damage.ofFile("loading rows failed", failed));
        } catch (RuntimeException failed) {
            discard(next);
            throw failed;
        }
    }

    /** Lets {@code loaded}, which is durable, take the place of the present store, whatever became of that since. */
    void replaceBy(Generation loaded) {
        writer.lock();
        try {
            usable();
            stopRebuild();
            generations.prepareSwitch(loaded.directory());
            install(loaded);
        } catch (IOException | RuntimeException failed) {
            throw fail(Damage.ofFile("replacing all rows failed", failed));
        } finally {
            writer.unlock();
        }
    }

    /** Lets {@code next}, which is durable, take the place of the present store, as is prepared. Under the writer's lock. */
    private void install(Generation next) throws IOException {
        endCommit();
        Generation old = usable();
        generations.switchTo(next.directory());
        current = next;
        commit = null;
        old.close();
        files.delete(old.directory());
    }

    /** Takes away a store that did not come to be. */
    void discard(Generation unfinished) {
        if (unfinished != null) {
            try {
                unfinished.close();
                files.delete(unfinished.directory());
            } catch (IOException failed) {
                throw fail(Damage.ofFile("deleting " + unfinished.directory() + " failed", failed));
            }
        }
    }

    @Override
    public CompletionStage<Void> defragment() {
        usable();
        Rebuild mine = new Rebuild(this);
        Rebuild running = rebuild.compareAndExchange(null, mine);
        if (running != null) {
            return running.stage();
        }
        if (!rebuildLane.offer(mine)) {
            rebuild.set(null);
            return CompletableFuture.failedFuture(new IllegalStateException("the rebuild lane is full"));
        }
        return mine.stage();
    }

    /** The rebuild's: its snapshot and, from the same moment on, the keys that change. */
    StorageSnapshot beginRebuild() {
        writer.lock();
        try {
            StorageSnapshot snapshot = usable().snapshot(Long.MAX_VALUE);
            changedKeys = new ChangedKeys();
            return snapshot;
        } finally {
            writer.unlock();
        }
    }

    /** The rebuild's: the keys that changed since it asked last. */
    ChangedKeys takeChangedKeys() {
        writer.lock();
        try {
            usable();
            ChangedKeys taken = changedKeys;
            changedKeys = new ChangedKeys();
            return taken;
        } finally {
            writer.unlock();
        }
    }

    /**
     * The rebuild's last step: what is left to catch up with, and the switch, while the writer waits. What fails before the
     * rebuild has {@link Rebuild#handOver handed its store over} has not touched the present one.
     */
    void finishRebuild(Rebuild finished, Generation next) throws IOException {
        writer.lock();
        try {
            Generation old = usable();
            finished.requireWanted();
            if (changedKeys.isOverflown()) {
                throw new IllegalStateException("too much was written while the store was being rebuilt");
            }
            changedKeys.copy(old, next);
            next.commit(next.freeze());
            generations.prepareSwitch(next.directory());
            finished.handOver();
            switchToRebuilt(next);
        } finally {
            writer.unlock();
        }
    }

    private void switchToRebuilt(Generation next) {
        try {
            install(next);
        } catch (IOException failed) {
            throw fail(Damage.ofFile("switching to the rebuilt store failed", failed));
        }
    }

    /** The rebuild's, whatever came of it. */
    void endRebuild(Rebuild ended) {
        writer.lock();
        try {
            changedKeys = null;
            rebuild.compareAndSet(ended, null);
        } finally {
            writer.unlock();
        }
    }

    private void stopRebuild() {
        Rebuild running = rebuild.get();
        if (running != null) {
            running.cancel();
        }
    }

    /** The present store, if the instance can be used. */
    Generation usable() {
        StorageException failed = failure.get();
        if (failed != null) {
            throw failed instanceof StorageCorruptionException
                    ? new StorageCorruptionException(failed.getMessage(), failed)
                    : new StorageException(failed.getMessage(), failed);
        }
        if (closed) {
            throw new StorageException("the storage is closed", null);
        }
        return current;
    }

    /** The present store for reading without the writer's lock: its file stays open until it is let go. Any thread. */
    Generation hold() {
        while (true) {
            Generation present = usable();
            if (present.hold()) {
                return present;
            }
            // Another one took its place meanwhile
        }
    }

    /**
     * Nothing is served any more, and the node is told, as it might go on without a call of ours for long. Any thread. What
     * is found before the store is open is the opener's to tell.
     */
    private void onDamage(StorageCorruptionException damage) {
        damages.increment();
        if (current != null) {
            fail(damage);
            context.runtime().halt(damage.getMessage(), damage);
        }
    }

    private StorageException fail(StorageException cause) {
        failure.compareAndSet(null, cause);
        return cause;
    }

    @Override
    public StorageStats stats() {
        Generation generation = hold();
        try {
            return new StorageStats(generation.diskBytes(), generation.inUseBytes(), generation.pinnedBytes());
        } finally {
            generation.letGo();
        }
    }

    @Override
    public StorageLimits limits() {
        return new StorageLimits(VALUE_BYTES_MAX, true);
    }

    @Override
    public void close() {
        scrub.close();
        Rebuild running = rebuild.get();
        if (running != null) {
            running.cancel();
            running.awaitEnd();
        }
        writer.lock();
        try {
            if (closed) {
                return;
            }
            endCommit();
            closed = true;
            current.close();
        } catch (IOException failed) {
            throw new StorageException("closing failed: " + failed, failed);
        } finally {
            writer.unlock();
        }
    }
}
