package io.kvorum.state.snapshot;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.state.schema.RowKind;
import io.kvorum.state.schema.Schema;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Iterator;

/** Writes a frozen view of the rows into a spool, slice after slice. One thread at a time; blocks. */
public final class SnapshotWriter implements AutoCloseable {
    private final StorageSnapshot view;
    private final Schema schema;
    private final SpoolFile file;
    private final Iterator<Keyspace> keyspaces;
    private final MessageDigest digest = SnapshotFormat.digest();
    private ByteBuffer chunk = ByteBuffer.allocate(SnapshotFormat.CHUNK_HEADER_BYTES + SnapshotFormat.CHUNK_BYTES);
    private Keyspace keyspace;
    private RowKind kind;
    private RowCursor cursor;
    private long rows;
    private long checksum;

    /** @param view closed with this */
    public SnapshotWriter(StorageSnapshot view, Schema schema, SpoolFile file) {
        this.view = view;
        this.schema = schema;
        this.file = file;
        this.keyspaces = schema.keyspaces().iterator();
        beginChunk();
    }

    /** Goes on until about {@code bytes} more are written; false when that was the end. */
    public boolean write(long bytes) {
        if (file.size() == 0) {
            append(ByteBuffer.wrap(SnapshotFormat.MAGIC));
        }
        long until = file.size() + bytes;
        while (file.size() < until) {
            if (cursor != null && cursor.next()) {
                addRow(cursor.key(), cursor.value());
            } else if (!nextKeyspace()) {
                endChunk();
                writeEnd();
                return false;
            }
        }
        return true;
    }

    private boolean nextKeyspace() {
        endKeyspace();
        if (!keyspaces.hasNext()) {
            return false;
        }
        keyspace = keyspaces.next();
        cursor = view.scan(keyspace, KeyRange.ALL, false, Integer.MAX_VALUE);
        return true;
    }

    private void endKeyspace() {
        if (cursor != null) {
            cursor.close();
            cursor = null;
        }
    }

    /** A number that identifies the content, once all is written. */
    public long checksum() {
        return checksum;
    }

    /** Lets go of the view. */
    @Override
    public void close() {
        endKeyspace();
        view.close();
    }

    private void addRow(Bytes key, Bytes value) {
        int size = 1 + 2 + key.length() + 4 + value.length();
        if (chunk.position() > SnapshotFormat.CHUNK_HEADER_BYTES && size > chunk.remaining()) {
            endChunk();
        }
        if (size > chunk.remaining()) {
            chunk = ByteBuffer.allocate(SnapshotFormat.CHUNK_HEADER_BYTES + size);
            beginChunk();
        }
        chunk.put((byte) kindOf(key).number());
        chunk.putShort((short) key.length()).put(key.array(), key.offset(), key.length());
        chunk.putInt(value.length()).put(value.array(), value.offset(), value.length());
        rows++;
    }

    /** Rows of one kind follow one another. */
    private RowKind kindOf(Bytes key) {
        if (kind == null || !kind.keyspace().equals(keyspace) || !kind.hasKey(key)) {
            kind = schema.kindOf(keyspace, key);
        }
        return kind;
    }

    private void beginChunk() {
        chunk.clear().position(SnapshotFormat.CHUNK_HEADER_BYTES);
    }

    private void endChunk() {
        int length = chunk.position() - SnapshotFormat.CHUNK_HEADER_BYTES;
        if (length > 0) {
            chunk.flip();
            chunk.putInt(0, length);
            chunk.putInt(4, SnapshotFormat.checksum(chunk.slice(SnapshotFormat.CHUNK_HEADER_BYTES, length)));
            append(chunk);
            beginChunk();
        }
    }

    private void writeEnd() {
        append(ByteBuffer.allocate(12).putInt(0).putLong(rows).flip());
        byte[] sum = digest.digest();
        file.append(ByteBuffer.wrap(sum));
        checksum = ByteBuffer.wrap(sum).getLong();
    }

    private void append(ByteBuffer bytes) {
        digest.update(bytes.duplicate());
        file.append(bytes);
    }
}
