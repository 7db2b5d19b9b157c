package io.kvorum.examples.sqlite;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.WriteBatch;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.zip.CRC32C;

/**
 * The schema, and the statements that write rows. Each row belongs to a generation, and only the generation in the table {@code state} is
 * visible. A load writes a new generation, so installing it changes one number (STO-6).
 */
final class RowTable {
    static final String CURRENT = "(SELECT generation FROM state)";

    private RowTable() {}

    static void create(Connection connection) throws SQLException {
        // SQLite compares blobs as unsigned bytes (STO-4).
        Database.execute(connection, """
                CREATE TABLE IF NOT EXISTS rows (
                    generation INTEGER, keyspace TEXT, key BLOB, checksum INTEGER, value BLOB,
                    PRIMARY KEY (generation, keyspace, key));
                CREATE TABLE IF NOT EXISTS state (generation INTEGER);
                INSERT INTO state SELECT 0 WHERE NOT EXISTS (SELECT * FROM state)""");
    }

    /** SQLite has no checksums. A damaged index would hide rows from the checksums of {@link Reader}, so this compares it with the table. */
    static void verify(Database database, Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("PRAGMA integrity_check(1)")) {
            result.next();
            if (!result.getString(1).equals("ok")) {
                throw database.corrupt(result.getString(1));
            }
        }
    }

    static void write(Connection connection, long generation, WriteBatch batch) throws SQLException {
        try (PreparedStatement put = connection.prepareStatement("INSERT OR REPLACE INTO rows VALUES (?, ?, ?, ?, ?)");
                PreparedStatement delete = connection.prepareStatement(
                        "DELETE FROM rows WHERE generation = ? AND keyspace = ? AND key = ?")) {
            for (int i = 0; i < batch.size(); i++) {
                Bytes value = batch.value(i);
                PreparedStatement change = value == null ? delete : put;
                change.setLong(1, generation);
                change.setString(2, batch.keyspace(i).name());
                change.setBytes(3, batch.key(i).toByteArray());
                if (value != null) {
                    change.setInt(4, checksum(batch.keyspace(i), batch.key(i), value));
                    change.setBytes(5, value.toByteArray());
                }
                change.executeUpdate();
            }
        }
    }

    static int checksum(Keyspace keyspace, Bytes key, Bytes value) {
        CRC32C checksum = new CRC32C();
        checksum.update(Bytes.utf8(keyspace.name()).toByteBuffer());
        checksum.update(key.toByteBuffer());
        checksum.update(value.toByteBuffer());
        return (int) checksum.getValue();
    }
}
