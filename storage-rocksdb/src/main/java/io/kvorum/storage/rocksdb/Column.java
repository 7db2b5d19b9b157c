package io.kvorum.storage.rocksdb;

import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.Keyspace.KeyShape;
import io.kvorum.spi.storage.Keyspace.SizeClass;
import java.nio.charset.StandardCharsets;
import org.rocksdb.ColumnFamilyHandle;

/**
 * A keyspace in an open store.
 *
 * @param id the column family ID, as used in encoded batches
 */
record Column(Keyspace keyspace, ColumnFamilyHandle handle, int id) {
    /** The column family name includes the keyspace's layout, so that a store can be opened without knowing it. */
    static byte[] storedName(Keyspace keyspace) {
        return form(keyspace).getBytes(StandardCharsets.US_ASCII);
    }

    static String form(Keyspace keyspace) {
        KeyShape shape = keyspace.shape();
        return keyspace.name() + "-" + shape.lengthMin() + "-" + shape.lengthMax() + "-" + keyspace.size();
    }

    static Keyspace keyspaceOf(byte[] storedName) {
        String[] parts = new String(storedName, StandardCharsets.US_ASCII).split("-", -1);
        return new Keyspace(
                parts[0],
                new KeyShape(Integer.parseInt(parts[1]), Integer.parseInt(parts[2])),
                SizeClass.valueOf(parts[3]));
    }
}
