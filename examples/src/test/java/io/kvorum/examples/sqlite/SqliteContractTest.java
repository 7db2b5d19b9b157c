package io.kvorum.examples.sqlite;

import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.tck.storage.StorageBackendContract;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import org.junit.jupiter.api.Tag;
import org.sqlite.SQLiteConfig;

@Tag("slow")
final class SqliteContractTest extends StorageBackendContract {
    @Override
    protected StorageFactory factory() {
        return new SqlitePlugin.Factory();
    }

    /** SQLite does its own I/O, except for the sync of a flush. */
    @Override
    protected boolean failNextWrite() {
        faultyVolume().failNextSync();
        return true;
    }

    /** Changes a value, and leaves its checksum. */
    @Override
    protected boolean damage(Path directory) {
        String url = "jdbc:sqlite:" + directory.resolve("rows.db").toUri();
        try (Connection connection = new SQLiteConfig().createConnection(url)) {
            Database.execute(connection, "UPDATE rows SET value = x'00' WHERE rowid = (SELECT max(rowid) FROM rows)");
            return true;
        } catch (SQLException failure) {
            throw new IllegalStateException(failure);
        }
    }
}
