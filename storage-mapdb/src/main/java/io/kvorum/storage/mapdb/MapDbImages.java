package io.kvorum.storage.mapdb;

import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageImage;
import io.kvorum.spi.storage.StorageImages;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.storage.mapdb.tree.Tree;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;
import java.util.zip.CRC32C;

/**
 * Copies the live rows in their stored form: large values stay compressed, as the records of their value files. Copying
 * whole files would also transfer their dead space, and the receiver would have to read them again for the rows.
 * Numbers are big-endian.
 *
 * <pre>
 * image := chunk* end
 * chunk := size of the rows (4) · checksum (4) · index of the keyspace (4) · row*
 * row   := 1 for a record, 0 for a value (1) · key size (2) · key · size (4) · record or value
 * end   := a chunk without rows
 * </pre>
 */
record MapDbImages(MapDbStorage storage, List<Keyspace> keyspaces) implements StorageImages {
    static final int CHUNK_HEADER_BYTES = 12;
    static final int ROW_HEADER_BYTES = 7;

    /** Only a chunk with a single row is larger. */
    static final int CHUNK_BYTES = 256 << 10;

    /** Must change with the layout above, and with that of a value record. */
    private static final int VERSION = 1;

    /** Includes the chunk's position in the image, so that a missing or repeated chunk is detected. Consumes {@code rows}. */
    static int checksum(long position, int keyspace, ByteBuffer rows) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(position)
                .putInt(keyspace)
                .flip());
        crc.update(rows);
        return (int) crc.getValue();
    }

    @Override
    public String format() {
        return "mapdb " + VERSION + " "
                + keyspaces.stream().map(Tree::storedName).toList();
    }

    @Override
    public StorageImage open() {
        return new MapDbImage(storage.snapshot(), keyspaces);
    }

    @Override
    public LoadedRows load(InputStream image, Function<SortedRows, WriteBatch> reader) {
        return LoadedGeneration.load(storage, load -> new ImageLoad(image, keyspaces, load).run(reader));
    }
}
