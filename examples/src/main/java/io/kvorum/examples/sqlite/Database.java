package io.kvorum.examples.sqlite;

import io.kvorum.spi.storage.StorageCorruptionException;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.volume.Volume;
import io.kvorum.spi.volume.VolumeFile;
import io.kvorum.spi.volume.Volumes;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.sqlite.SQLiteConfig;
import org.sqlite.SQLiteErrorCode;
import org.sqlite.SQLiteException;

/** A SQLite database in WAL mode: its connections, its write transactions, and its first failure (STO-9). Any thread. */
final class Database implements AutoCloseable {
    static final int PAGE_BYTES = 4096;

    private final Volume volume;
    private final Path file;
    private final Path log;
    private final List<Connection> connections = new ArrayList<>();
    private final AtomicReference<StorageException> failure = new AtomicReference<>();
    // Fair, so that a batch waits for at most one transaction of a load or a defragmentation.
    private final Lock writeLock = new ReentrantLock(true);
    private final Connection writer;

    interface Work {
        void run(Connection connection) throws SQLException;
    }

    Database(Volume volume, Path directory) {
        this.volume = volume;
        file = directory.resolve("rows.db");
        log = directory.resolve("rows.db-wal");
        try {
            Volumes.createDirectoryDurably(volume, directory);
            if (!volume.exists(file)) {
                volume.open(file, Volume.Mode.CREATE).close(); // SQLite would make it readable for all users
            }
            writer = connect();
            execute(writer, "PRAGMA page_size = " + PAGE_BYTES);
            execute(writer, "PRAGMA auto_vacuum = INCREMENTAL");
            execute(writer, "PRAGMA journal_mode = WAL");
            execute(writer, "PRAGMA wal_autocheckpoint = 0"); // a checkpoint syncs, so Maintenance runs it
            number(writer, "PRAGMA schema_version"); // the first read creates the log
            volume.syncDirectory(directory);
        } catch (IOException | SQLException cause) {
            StorageException reported = fail(cause);
            close();
            throw reported;
        }
    }

    /** Opens a connection, which stays open until the database is closed. */
    synchronized Connection connect() {
        requireUsable();
        SQLiteConfig config = new SQLiteConfig();
        config.setSynchronous(SQLiteConfig.SynchronousMode.NORMAL); // a commit does not sync
        config.setTempStore(SQLiteConfig.TempStore.MEMORY);
        config.setBusyTimeout(60_000);
        config.setGetGeneratedKeys(false);
        try {
            volume.requireInPlace();
            Connection connection = config.createConnection("jdbc:sqlite:" + file.toUri());
            connections.add(connection);
            return connection;
        } catch (IOException | SQLException cause) {
            throw fail(cause);
        }
    }

    /** Runs one transaction, and waits for space if the disk is full. */
    void write(Work work) {
        while (!tryWrite(work)) {
            try {
                volume.awaitSpace();
            } catch (IOException cause) {
                throw fail(cause);
            }
        }
    }

    /** Runs one transaction. Returns false, with nothing changed, if the disk is full. */
    boolean tryWrite(Work work) {
        return tryExclusively(connection -> {
            execute(connection, "BEGIN IMMEDIATE");
            try {
                work.run(connection);
                execute(connection, "COMMIT");
            } catch (SQLException cause) {
                rollBack(cause);
                throw cause;
            }
        });
    }

    private void rollBack(SQLException cause) throws SQLException {
        try {
            execute(writer, "ROLLBACK");
        } catch (SQLException second) {
            // After some errors SQLite has already rolled back, and reports that as SQLITE_ERROR.
            if (second.getErrorCode() != SQLiteErrorCode.SQLITE_ERROR.code) {
                second.addSuppressed(cause);
                throw second;
            }
        }
    }

    /** Runs work while no transaction writes. Returns false if the disk is full. */
    boolean tryExclusively(Work work) {
        writeLock.lock();
        try {
            return tryOn(writer, work);
        } finally {
            writeLock.unlock();
        }
    }

    /** Returns false if the disk is full. Any other error makes the database unusable. */
    boolean tryOn(Connection connection, Work work) {
        requireUsable();
        try {
            work.run(connection);
            return true;
        } catch (SQLException cause) {
            if (cause instanceof SQLiteException error
                    && (error.getResultCode() == SQLiteErrorCode.SQLITE_FULL
                            || error.getResultCode() == SQLiteErrorCode.SQLITE_IOERR_SHMSIZE)) {
                return false;
            }
            throw fail(cause);
        }
    }

    /** Makes all commits durable. A checkpoint would not: it skips the commits that are newer than an open snapshot. */
    void sync() {
        requireUsable();
        // Closing a file releases the process's POSIX locks on it, but SQLite holds none on its log.
        try (VolumeFile opened = volume.open(log, Volume.Mode.WRITE)) {
            opened.sync();
        } catch (IOException cause) {
            throw fail(cause);
        }
    }

    long logBytes() {
        return log.toFile().length();
    }

    static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.executeUpdate(sql);
        }
    }

    static long number(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery(sql)) {
            result.next();
            return result.getLong(1);
        }
    }

    void requireUsable() {
        StorageException first = failure.get();
        if (first instanceof StorageCorruptionException) {
            throw new StorageCorruptionException(first.getMessage(), first);
        } else if (first != null) {
            throw new StorageException(first.getMessage(), first);
        }
    }

    /** Makes the database unusable, and returns the exception to throw. */
    StorageException fail(Exception cause) {
        if (cause instanceof SQLException error
                && (error.getErrorCode() == SQLiteErrorCode.SQLITE_CORRUPT.code
                        || error.getErrorCode() == SQLiteErrorCode.SQLITE_NOTADB.code)) {
            return corrupt(cause.toString());
        }
        return remember(new StorageException("cannot use " + file + ": " + cause, cause));
    }

    /** As {@link #fail}, for corruption (STO-8). */
    StorageException corrupt(String finding) {
        return remember(new StorageCorruptionException(file + " is corrupt: " + finding, null));
    }

    private StorageException remember(StorageException exception) {
        failure.compareAndSet(null, exception);
        return exception;
    }

    @Override
    public void close() {
        remember(new StorageException(file + " is closed", null));
        writeLock.lock();
        try {
            closeConnections();
        } catch (SQLException cause) {
            throw fail(cause);
        } finally {
            writeLock.unlock();
        }
    }

    private synchronized void closeConnections() throws SQLException {
        while (!connections.isEmpty()) {
            connections.remove(connections.size() - 1).close();
        }
    }
}
