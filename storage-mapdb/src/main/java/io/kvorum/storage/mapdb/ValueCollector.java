package io.kvorum.storage.mapdb;

import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.Metrics;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.storage.mapdb.tree.Damage;
import io.kvorum.storage.mapdb.value.ValueFile;
import io.kvorum.storage.mapdb.value.ValueFiles;
import io.kvorum.storage.mapdb.value.ValueRecord;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Garbage collection of value files: deletes files without live records, and empties others by appending their live records to the
 * newest file. It shares its lane with {@link Rebuild}, so no record moves while a tree is being copied.
 */
final class ValueCollector {
    private static final Logger LOG = LoggerFactory.getLogger(ValueCollector.class);
    private static final Duration DELAY = Duration.ofSeconds(1);
    private static final Duration RETRY_DELAY = Duration.ofSeconds(30);

    /** Records are relocated while more than this share of the files is dead. A lower share costs more writes. */
    private static final double DEAD_SHARE_MAX = 0.3;

    private static final long DEAD_BYTES_MIN = 4L << 20;

    /** Defragmentation does not copy a file to gain less than this share of it. */
    private static final double DEFRAGMENT_DEAD_SHARE = 0.05;

    /** Bytes that are relocated per acquisition of the writer lock. Such a batch takes well under a millisecond. */
    private static final int BATCH_BYTES = 128 << 10;

    /** Bytes that are relocated between two syncs, so that the log's syncs do not queue behind a whole file. */
    private static final int SYNC_BYTES = 8 << 20;

    private final MapDbStorage storage;
    private final NodeRuntime runtime;
    private final Lane lane;
    private final Metrics.Counter relocatedBytes;
    private final AtomicBoolean scheduled = new AtomicBoolean();
    private volatile boolean closed;

    /** A record that was live when it was read. */
    private record Candidate(Keyspace keyspace, long position, ValueRecord record) {}

    ValueCollector(MapDbStorage storage, NodeRuntime runtime, Lane lane) {
        this.storage = storage;
        this.runtime = runtime;
        this.lane = lane;
        this.relocatedBytes = runtime.metrics()
                .counter(
                        "kvorum_storage_relocated_bytes_total",
                        "Bytes of live values that were copied to reclaim the space of their value files.");
    }

    /** Schedules a run unless one is pending. Any thread. */
    void wake() {
        if (!scheduled.get() && scheduled.compareAndSet(false, true)) {
            runtime.schedule(lane, DELAY, this::run);
        }
    }

    /** Empties at most one file, so that the scrub and a rebuild are not starved. */
    private synchronized void run() {
        if (closed) {
            return;
        }
        try {
            if (storage.space().isLow()) {
                // Delete the files without live records first: relocation may need their space.
                reclaim(true);
                finishDeadActiveFile();
            }
            if (relocateEmptiest()) {
                reclaim(false);
                runtime.schedule(lane, Duration.ZERO, this::run);
            } else {
                scheduled.set(false);
                reclaim(true);
                finishDeadActiveFile(); // Last, because deleted files raise its share. It causes another run.
            }
        } catch (IOException failed) {
            LOG.warn("cannot reclaim space in the value files; check the free disk space: {}", failed.toString());
            runtime.schedule(lane, RETRY_DELAY, this::retry);
        } catch (StorageException failed) {
            storage.fail(failed);
        }
    }

    private void retry() {
        scheduled.set(false);
        wake();
    }

    /** After most values were deleted, the active file may be most of the store, and no write may come to fill it. */
    private void finishDeadActiveFile() throws IOException {
        Generation generation = storage.usable();
        ValueFiles values = generation.values();
        if (isWorthReclaiming(values.activeFile().deadBytes(), values.fileBytes())) {
            storage.write(generation, values::finishActiveFile);
        }
    }

    private static boolean isWorthReclaiming(long dead, long bytes) {
        return dead > DEAD_BYTES_MIN && dead > bytes * DEAD_SHARE_MAX;
    }

    private boolean relocateEmptiest() throws IOException {
        try (Reading reading = storage.read()) {
            Optional<ValueFile> file = emptiest(reading.generation().values());
            if (file.isPresent()) {
                relocate(reading, file.get());
            }
            return file.isPresent();
        }
    }

    private static Optional<ValueFile> emptiest(ValueFiles values) {
        List<ValueFile> inUse =
                values.finished().stream().filter(file -> file.liveBytes() > 0).toList();
        long bytes = inUse.stream().mapToLong(ValueFile::bytes).sum();
        long dead = inUse.stream().mapToLong(ValueFile::deadBytes).sum();
        return isWorthReclaiming(dead, bytes)
                ? inUse.stream().max(Comparator.comparingDouble(ValueCollector::deadShare))
                : Optional.empty();
    }

    private static double deadShare(ValueFile file) {
        return (double) file.deadBytes() / file.bytes();
    }

    /** Reclaims nearly all dead space, one file at a time. Runs on the lane; {@code checkCanceled} throws to stop it. */
    void defragment(Runnable checkCanceled) throws IOException {
        Generation generation = storage.usable();
        ValueFiles values = generation.values();
        List<ValueFile> sparse = new ArrayList<>();
        storage.write(generation, () -> {
            values.all().stream()
                    .filter(file -> deadShare(file) > DEFRAGMENT_DEAD_SHARE)
                    .forEach(sparse::add);
            if (!values.finished().containsAll(sparse)) {
                values.finishActiveFile();
            }
        });
        reclaim(true);
        for (ValueFile file : sparse) {
            checkCanceled.run();
            try (Reading reading = storage.read()) {
                if (reading.generation() == generation && hasLiveRecords(values, file)) {
                    relocate(reading, file);
                }
            }
            reclaim(true);
        }
    }

    private static boolean hasLiveRecords(ValueFiles values, ValueFile file) {
        return values.all().stream().anyMatch(now -> now.number() == file.number() && now.liveBytes() > 0);
    }

    private void relocate(Reading reading, ValueFile file) throws IOException {
        storage.space().require(file.liveBytes());
        List<Candidate> batch = new ArrayList<>();
        long batchBytes = 0;
        for (long position = 0; position < file.bytes() && !closed; ) {
            ValueRecord record = reading.values().record(file, position);
            Candidate candidate = new Candidate(reading.generation().keyspace(record.keyspace()), position, record);
            if (isLive(reading, file, candidate)) {
                batch.add(candidate);
                batchBytes += record.length();
            }
            position += record.length();
            if (batchBytes >= BATCH_BYTES || position == file.bytes()) {
                move(reading, file, batch);
                batch.clear();
                batchBytes = 0;
            }
        }
    }

    private void move(Reading reading, ValueFile file, List<Candidate> batch) throws IOException {
        Generation generation = reading.generation();
        storage.space().require(BATCH_BYTES);
        storage.write(generation, () -> {
            for (Candidate candidate : batch) {
                if (isLive(reading, file, candidate)) {
                    generation.relocate(candidate.keyspace(), candidate.record());
                    relocatedBytes.add(candidate.record().length());
                }
            }
        });
        if (generation.values().unsyncedBytes() > SYNC_BYTES) {
            sync(generation.values());
        }
    }

    private static boolean isLive(Reading reading, ValueFile file, Candidate candidate) {
        return reading.values()
                .refersTo(
                        reading.stored(candidate.keyspace(), candidate.record().key()), file, candidate.position());
    }

    /** Syncs first, to shorten the commit, which may block the writer. */
    private void reclaim(boolean mayCommit) throws IOException {
        ValueFiles values = storage.usable().values();
        sync(values);
        if (mayCommit && values.finished().stream().anyMatch(file -> file.liveBytes() == 0)) {
            storage.commitInBackground();
        }
        values.deleteRetired();
    }

    private void sync(ValueFiles values) {
        try {
            values.sync();
        } catch (IOException failed) {
            throw storage.fail(Damage.ofFile("syncing " + values.directory() + " failed", failed));
        }
    }

    /** Returns when no run is in progress and none will start. Must not be called with the writer lock. */
    void close() {
        closed = true;
        synchronized (this) {
            scheduled.set(true);
        }
    }
}
