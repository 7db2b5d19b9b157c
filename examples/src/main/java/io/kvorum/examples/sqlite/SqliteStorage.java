package io.kvorum.examples.sqlite;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.runtime.NodeRuntime;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageContext;
import io.kvorum.spi.storage.StorageFullException;
import io.kvorum.spi.storage.StorageLimits;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.spi.storage.StorageStats;
import io.kvorum.spi.storage.WriteBatch;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Deque;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** A storage in one SQLite database. A batch is one transaction (STO-1), and each concurrent reader has its own connection (STO-7). */
final class SqliteStorage implements StorageBackend {
    /** Below SQLite's limit of a billion bytes for a whole row. */
    private static final long VALUE_BYTES_MAX = 900_000_000;

    private static final long LOAD_TRANSACTION_BYTES = 256 << 10;

    private final Database database;
    private final Maintenance maintenance;
    private final Deque<Reader> idleReaders = new ConcurrentLinkedDeque<>();
    private final AtomicLong lastGeneration = new AtomicLong();
    private long generation; // only the writer uses it

    static SqliteStorage open(StorageContext context) {
        if (context.valueBytesRequired() > VALUE_BYTES_MAX) {
            throw new IllegalArgumentException(
                    "SQLite stores values of at most " + VALUE_BYTES_MAX + " bytes; lower --max-request-bytes");
        }
        Database database = new Database(context.volume(), context.directory());
        try {
            return new SqliteStorage(context.runtime(), database);
        } catch (SQLException | RuntimeException cause) {
            RuntimeException failure = cause instanceof RuntimeException reported ? reported : database.fail(cause);
            database.close();
            throw failure;
        }
    }

    private SqliteStorage(NodeRuntime runtime, Database database) throws SQLException {
        this.database = database;
        maintenance = new Maintenance(runtime, database);
        database.write(this::recover);
        database.sync(); // a killed process leaves commits that are not durable yet
    }

    private void recover(Connection connection) throws SQLException {
        RowTable.verify(database, connection);
        RowTable.create(connection);
        generation = Database.number(connection, "SELECT generation FROM state");
        lastGeneration.set(generation);
        try (Statement statement = connection.createStatement();
                ResultSet dead = statement.executeQuery(
                        "SELECT DISTINCT generation FROM rows WHERE generation != " + generation)) {
            while (dead.next()) {
                lastGeneration.accumulateAndGet(dead.getLong(1), Math::max);
                maintenance.discard(dead.getLong(1));
            }
        }
    }

    @Override
    public void apply(WriteBatch batch) {
        database.write(connection -> RowTable.write(connection, generation, batch));
        maintenance.afterWrite();
    }

    @Override
    public CompletionStage<Void> flush() {
        return maintenance.flush();
    }

    @Override
    public @Nullable Bytes get(Keyspace keyspace, Bytes key) {
        Reader reader = borrowReader();
        try {
            return reader.get(keyspace, key).orElse(null);
        } finally {
            idleReaders.push(reader);
        }
    }

    @Override
    public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
        Reader reader = borrowReader();
        return reader.scan(keyspace, range, descending, limit, () -> idleReaders.push(reader));
    }

    @Override
    public StorageSnapshot snapshot() {
        return new SqliteSnapshot(borrowReader(), idleReaders::push);
    }

    private Reader borrowReader() {
        Reader idle = idleReaders.poll();
        return idle != null ? idle : new Reader(database);
    }

    @Override
    public LoadedRows load(SortedRows rows) {
        database.requireUsable();
        Loaded loaded = new Loaded(lastGeneration.incrementAndGet());
        try {
            WriteBatch batch = new WriteBatch();
            while (rows.next()) {
                batch.put(rows.keyspace(), rows.key(), rows.value());
                if (batch.bytes() >= LOAD_TRANSACTION_BYTES) {
                    loaded.add(batch);
                    batch.clear();
                }
            }
            loaded.add(batch);
            database.sync(); // leaves little for install() to sync
            return loaded;
        } catch (RuntimeException failure) {
            loaded.close();
            throw failure;
        }
    }

    /** A generation that is not visible yet. */
    private final class Loaded implements LoadedRows {
        private final long number;
        private final AtomicBoolean pending = new AtomicBoolean(true);

        Loaded(long number) {
            this.number = number;
        }

        void add(WriteBatch batch) {
            if (!database.tryWrite(connection -> RowTable.write(connection, number, batch))) {
                throw new StorageFullException("no disk space to load a snapshot into SQLite", null);
            }
            maintenance.afterWrite();
        }

        @Override
        public void install() {
            if (!pending.getAndSet(false)) {
                throw new IllegalStateException("the rows are already installed or discarded");
            }
            database.write(connection -> Database.execute(connection, "UPDATE state SET generation = " + number));
            database.sync();
            maintenance.discard(generation);
            generation = number;
        }

        @Override
        public void close() {
            if (pending.getAndSet(false)) {
                maintenance.discard(number);
            }
        }
    }

    @Override
    public CompletionStage<Void> defragment() {
        return maintenance.defragment();
    }

    @Override
    public StorageStats stats() {
        Reader reader = borrowReader();
        try {
            return reader.stats();
        } finally {
            idleReaders.push(reader);
        }
    }

    @Override
    public StorageLimits limits() {
        return new StorageLimits(VALUE_BYTES_MAX, true);
    }

    @Override
    public void close() {
        database.close();
    }
}
