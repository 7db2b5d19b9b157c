package io.kvorum.examples.sqlite;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageStats;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A connection that reads. Each statement sees the last commit before it, unless {@link #begin} has fixed the view. Any thread. */
final class Reader {
    private static final String SELECT =
            "SELECT key, checksum, value FROM rows WHERE generation = " + RowTable.CURRENT + " AND keyspace = ?";

    private final Database database;
    private final Connection connection;
    private final PreparedStatement lookup;
    private final List<Cursor> cursors = new ArrayList<>();

    private interface Query<T> {
        T run() throws SQLException;
    }

    Reader(Database database) {
        this.database = database;
        connection = database.connect();
        lookup = query(() -> connection.prepareStatement(SELECT + " AND key = ?"));
    }

    /** Starts a read transaction. BEGIN alone is not enough: SQLite fixes the view at the first read (STO-5). */
    void begin() {
        query(() -> {
            Database.execute(connection, "BEGIN");
            return Database.number(connection, "SELECT generation FROM state");
        });
    }

    /** Ends the read transaction. An open cursor would keep the old view for the next user of this connection. */
    synchronized void end() {
        List.copyOf(cursors).forEach(Cursor::close);
        try {
            Database.execute(connection, "ROLLBACK");
        } catch (SQLException cause) {
            database.fail(cause); // not thrown, because a snapshot may be closed after its storage
        }
    }

    Optional<Bytes> get(Keyspace keyspace, Bytes key) {
        return query(() -> {
            lookup.setString(1, keyspace.name());
            lookup.setBytes(2, key.toByteArray());
            try (ResultSet result = lookup.executeQuery()) {
                return result.next() ? Optional.of(verifiedValue(keyspace, key, result)) : Optional.empty();
            }
        });
    }

    /** The cursor runs {@code onClose} once. */
    RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit, Runnable onClose) {
        return query(() -> {
            PreparedStatement statement = connection.prepareStatement(SELECT
                    + " AND key >= ?"
                    + (range.to() == null ? "" : " AND key < ?")
                    + (descending ? " ORDER BY key DESC" : " ORDER BY key")
                    + " LIMIT " + limit);
            statement.setString(1, keyspace.name());
            statement.setBytes(2, range.from().toByteArray());
            if (range.to() != null) {
                statement.setBytes(3, range.to().toByteArray());
            }
            Cursor cursor = new Cursor(keyspace, statement, statement.executeQuery(), onClose);
            cursors.add(cursor);
            return cursor;
        });
    }

    StorageStats stats() {
        return query(() -> {
            long pages = Database.number(connection, "PRAGMA page_count");
            long free = Math.min(pages, Database.number(connection, "PRAGMA freelist_count"));
            return new StorageStats(pages * Database.PAGE_BYTES, (pages - free) * Database.PAGE_BYTES, 0);
        });
    }

    private Bytes verifiedValue(Keyspace keyspace, Bytes key, ResultSet row) throws SQLException {
        byte[] value = row.getBytes(3);
        if (value == null || row.getInt(2) != RowTable.checksum(keyspace, key, Bytes.wrap(value))) {
            throw database.corrupt("wrong checksum in row " + key + " of keyspace " + keyspace.name());
        }
        return Bytes.wrap(value);
    }

    private synchronized <T> T query(Query<T> query) {
        database.requireUsable();
        try {
            return query.run();
        } catch (SQLException cause) {
            throw database.fail(cause);
        }
    }

    private final class Cursor implements RowCursor {
        private final Keyspace keyspace;
        private final PreparedStatement statement;
        private final ResultSet result;
        private final Runnable onClose;
        private Bytes key = Bytes.EMPTY;
        private Bytes value = Bytes.EMPTY;

        Cursor(Keyspace keyspace, PreparedStatement statement, ResultSet result, Runnable onClose) {
            this.keyspace = keyspace;
            this.statement = statement;
            this.result = result;
            this.onClose = onClose;
        }

        @Override
        public boolean next() {
            return query(() -> {
                if (!cursors.contains(this)) {
                    throw new StorageException("the cursor or its snapshot is closed", null);
                }
                if (!result.next()) {
                    database.requireUsable(); // closing the database ends the result early
                    return false;
                }
                key = Bytes.wrap(result.getBytes(1));
                value = verifiedValue(keyspace, key, result);
                return true;
            });
        }

        @Override
        public Bytes key() {
            return key;
        }

        @Override
        public Bytes value() {
            return value;
        }

        @Override
        public void close() {
            synchronized (Reader.this) {
                if (cursors.remove(this)) {
                    try {
                        statement.close();
                        onClose.run();
                    } catch (SQLException cause) {
                        database.fail(cause); // the next call reports it
                    }
                }
            }
        }
    }
}
