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
 * Copies a store as a {@link FileImage}, which costs both members the least, or as a {@link RowImage} if much of the files is dead space.
 */
record MapDbImages(MapDbStorage storage, List<Keyspace> keyspaces) implements StorageImages {
    static final int CHUNK_HEADER_BYTES = 12;
    static final int ROW_HEADER_BYTES = 7;

    /** Only a chunk with a single row is larger. */
    static final int CHUNK_BYTES = 256 << 10;

    /** Must change with the layout of either image, of the trees, and of a value record. */
    private static final int VERSION = 2;

    /** Includes the chunk's position in the image, so that a missing or repeated chunk is detected. Consumes {@code bytes}. */
    static int checksum(long position, int tag, ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(ByteBuffer.allocate(Long.BYTES + Integer.BYTES)
                .putLong(position)
                .putInt(tag)
                .flip());
        crc.update(bytes);
        return (int) crc.getValue();
    }

    @Override
    public String format() {
        return "mapdb " + VERSION + " "
                + keyspaces.stream().map(Tree::storedName).toList();
    }

    @Override
    public StorageImage open() {
        return storage.image();
    }

    @Override
    public LoadedRows load(InputStream image, Function<SortedRows, WriteBatch> reader) {
        ImageInput input = new ImageInput(image);
        return input.peekInt() == FileManifest.MAGIC
                ? new FileImageLoad(storage, input, keyspaces).run(reader)
                : LoadedGeneration.load(storage, load -> new RowImageLoad(input, keyspaces, load).run(reader));
    }
}
