package io.kvorum.examples.sqlite;

import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.runtime.Signal;
import io.kvorum.spi.storage.StorageException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;

/** The background work: flushes, checkpoints, and reclaiming space. It runs on one lane, in short steps. */
final class Maintenance {
    private static final long CHECKPOINT_BYTES = 16 << 20;
    private static final int ROWS_PER_STEP = 1_000;
    private static final int PAGES_PER_STEP = 256;

    private final NodeRuntime runtime;
    private final Database database;
    private final Connection connection;
    private final Lane lane;
    private final Signal wakeUp;
    private final Queue<CompletableFuture<Void>> flushes = new ConcurrentLinkedQueue<>();
    private final Queue<CompletableFuture<Void>> defragmentations = new ConcurrentLinkedQueue<>();
    private final Queue<Long> deadGenerations = new ConcurrentLinkedQueue<>();
    private volatile long nextCheckpointBytes = CHECKPOINT_BYTES;

    Maintenance(NodeRuntime runtime, Database database) throws SQLException {
        this.runtime = runtime;
        this.database = database;
        connection = database.connect();
        Database.execute(connection, "PRAGMA busy_timeout = 20"); // how long a checkpoint waits for readers
        lane = runtime.lane("storage-maintenance", 16);
        wakeUp = lane.signal(this::step);
    }

    CompletionStage<Void> flush() {
        return request(flushes);
    }

    CompletionStage<Void> defragment() {
        return request(defragmentations);
    }

    /** Deletes the rows of a generation that was replaced, or was never installed. */
    void discard(long generation) {
        deadGenerations.add(generation);
        wakeUp.raise();
    }

    void afterWrite() {
        if (database.logBytes() >= nextCheckpointBytes) {
            wakeUp.raise();
        }
    }

    private CompletionStage<Void> request(Queue<CompletableFuture<Void>> requests) {
        database.requireUsable();
        CompletableFuture<Void> request = new CompletableFuture<>();
        requests.add(request);
        wakeUp.raise();
        return request;
    }

    private void step() {
        try {
            CompletableFuture<Void> flush = flushes.peek();
            if (flush != null) {
                database.sync();
                flushes.remove();
                flush.complete(null);
            }
            if (database.logBytes() >= nextCheckpointBytes) {
                checkpoint();
            }
            if (!reclaim()) {
                runtime.schedule(lane, Duration.ofSeconds(1), wakeUp::raise);
            } else if (!flushes.isEmpty() || !deadGenerations.isEmpty() || !defragmentations.isEmpty()) {
                wakeUp.raise();
            }
        } catch (StorageException failure) {
            flushes.forEach(request -> request.completeExceptionally(failure));
            defragmentations.forEach(request -> request.completeExceptionally(failure));
        }
    }

    /**
     * Moves the log into the database file, most of it while the writer continues. The log can only be emptied while the writer waits. An
     * open snapshot or a full disk prevents that, and the log then grows until the next attempt.
     */
    private void checkpoint() {
        if (database.tryOn(connection, own -> Database.execute(own, "PRAGMA wal_checkpoint(PASSIVE)"))) {
            database.tryExclusively(writer -> Database.execute(connection, "PRAGMA wal_checkpoint(TRUNCATE)"));
        }
        nextCheckpointBytes = database.logBytes() + CHECKPOINT_BYTES;
    }

    /** Takes one step of deleting dead rows, or else of a defragmentation (STO-10). Returns false if the disk is full. */
    private boolean reclaim() {
        Long dead = deadGenerations.peek();
        if (dead != null) {
            return database.tryWrite(writer -> deleteSomeRows(writer, dead));
        }
        CompletableFuture<Void> defragmentation = defragmentations.peek();
        if (defragmentation == null) {
            return true;
        }
        if (freePages() > 0) {
            return database.tryWrite(
                    writer -> Database.execute(writer, "PRAGMA incremental_vacuum(" + PAGES_PER_STEP + ")"));
        }
        checkpoint(); // shortens the database file
        defragmentations.remove();
        defragmentation.complete(null);
        return true;
    }

    private void deleteSomeRows(Connection writer, long generation) throws SQLException {
        try (Statement statement = writer.createStatement()) {
            int deleted = statement.executeUpdate("DELETE FROM rows WHERE rowid IN (SELECT rowid FROM rows"
                    + " WHERE generation = " + generation + " LIMIT " + ROWS_PER_STEP + ")");
            if (deleted == 0) {
                deadGenerations.remove(generation);
            }
        }
    }

    private long freePages() {
        try {
            return Database.number(connection, "PRAGMA freelist_count");
        } catch (SQLException cause) {
            throw database.fail(cause);
        }
    }
}
