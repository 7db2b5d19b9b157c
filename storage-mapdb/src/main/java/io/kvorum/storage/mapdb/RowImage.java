package io.kvorum.storage.mapdb;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageImage;
import io.kvorum.spi.storage.StorageSnapshot;
import java.nio.ByteBuffer;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.TreeMap;

/**
 * A snapshot as its live rows. Large values stay compressed, as the records of their value files. Measuring it reads only the trees, whose
 * references include the records' sizes. This is the only layout of format 1. Numbers are big-endian.
 *
 * <pre>
 * image := chunk* end
 * chunk := size of the rows (4) · checksum (4) · index of the keyspace (4) · row*
 * row   := 1 for a record, 0 for a value (1) · key size (2) · key · size (4) · record or value
 * end   := a chunk without rows
 * </pre>
 */
final class RowImage implements StorageImage {
    private static final int CHUNKS_PER_STEP = 16;

    /** Enough for a few members that receive different parts of the image at the same time. */
    private static final int CACHED_CHUNKS = 4;

    private final MapDbSnapshot snapshot;
    private final List<Keyspace> keyspaces;
    private final TreeMap<Long, Chunk> chunks = new TreeMap<>();
    private final Map<Long, ByteBuffer> cache = new LinkedHashMap<>();

    // How far the image has been measured
    private int keyspace;
    private Bytes nextKey = Bytes.EMPTY;
    private long length;

    private record Chunk(long position, int keyspace, Bytes from, int rowBytes) {}

    RowImage(MapDbSnapshot snapshot, List<Keyspace> keyspaces) {
        this.snapshot = snapshot;
        this.keyspaces = keyspaces;
    }

    @Override
    public StorageSnapshot rows() {
        return snapshot;
    }

    @Override
    public OptionalLong measure() {
        for (int i = 0; i < CHUNKS_PER_STEP && keyspace < keyspaces.size(); i++) {
            measureChunk();
        }
        if (keyspace < keyspaces.size()) {
            return OptionalLong.empty();
        }
        chunks.put(length, new Chunk(length, 0, Bytes.EMPTY, 0));
        return OptionalLong.of(length + MapDbImages.CHUNK_HEADER_BYTES);
    }

    private void measureChunk() {
        int bytes = 0;
        Bytes following = Bytes.EMPTY;
        try (RowCursor rows = scan(keyspace, nextKey)) {
            while (rows.next()) {
                int recordBytes = snapshot.values().recordBytes(rows.value());
                int size = MapDbImages.ROW_HEADER_BYTES
                        + rows.key().length()
                        + (recordBytes > 0 ? recordBytes : rows.value().length());
                if (bytes > 0 && bytes + size > MapDbImages.CHUNK_BYTES) {
                    following = Bytes.copyOf(rows.key().toByteBuffer());
                    break;
                }
                bytes += size;
            }
        }
        if (bytes > 0) {
            chunks.put(length, new Chunk(length, keyspace, nextKey, bytes));
            length += MapDbImages.CHUNK_HEADER_BYTES + bytes;
        }
        nextKey = following;
        if (following.isEmpty()) {
            keyspace++;
        }
    }

    private RowCursor scan(int index, Bytes from) {
        return snapshot.scanStored(keyspaces.get(index), new KeyRange(from, null), false, Integer.MAX_VALUE, () -> {});
    }

    @Override
    public void read(long position, ByteBuffer target) {
        Objects.checkFromIndexSize(position, target.remaining(), length + MapDbImages.CHUNK_HEADER_BYTES);
        for (long next = position; target.hasRemaining(); ) {
            Chunk chunk = chunks.floorEntry(next).getValue();
            ByteBuffer bytes = cache.computeIfAbsent(chunk.position(), absent -> encode(chunk));
            if (cache.size() > CACHED_CHUNKS) {
                cache.remove(cache.keySet().iterator().next());
            }
            int offset = (int) (next - chunk.position());
            int count = Math.min(target.remaining(), bytes.limit() - offset);
            target.put(bytes.slice(offset, count));
            next += count;
        }
    }

    private ByteBuffer encode(Chunk chunk) {
        ByteBuffer bytes = ByteBuffer.allocate(MapDbImages.CHUNK_HEADER_BYTES + chunk.rowBytes());
        ByteBuffer content = bytes.slice(MapDbImages.CHUNK_HEADER_BYTES, chunk.rowBytes());
        try (RowCursor rows = scan(chunk.keyspace(), chunk.from())) {
            while (content.hasRemaining() && rows.next()) {
                ByteBuffer encoded = snapshot.values().encoded(rows.key(), rows.value());
                content.put((byte) (snapshot.values().recordBytes(rows.value()) > 0 ? 1 : 0));
                content.putShort((short) rows.key().length()).put(rows.key().toByteBuffer());
                content.putInt(encoded.remaining()).put(encoded);
            }
        }
        return bytes.putInt(chunk.rowBytes())
                .putInt(MapDbImages.checksum(chunk.position(), chunk.keyspace(), content.flip()))
                .putInt(chunk.keyspace());
    }

    @Override
    public void close() {
        snapshot.close();
    }
}
