package io.kvorum.state.snapshot;

import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.state.schema.Schema;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.security.MessageDigest;

/** Encodes a frozen view of the rows, piece by piece. One thread at a time; blocks. The caller closes the view. */
public final class SnapshotWriter {
    private final StorageSnapshot view;
    private final Schema schema;
    private final MessageDigest digest = SnapshotFormat.digest();
    private SnapshotChunk.Start next = SnapshotChunk.Start.FIRST;
    private boolean begun;
    private boolean ended;
    private long rows;
    private long checksum;

    /**
     * The magic number, a chunk, or the end of a snapshot.
     *
     * @param bytes not empty, and backed by an array
     * @param start null unless this is a chunk
     */
    public record Piece(ByteBuffer bytes, SnapshotChunk.Start start) {
        public void writeTo(OutputStream out) throws IOException {
            out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
        }
    }

    public SnapshotWriter(StorageSnapshot view, Schema schema) {
        this.view = view;
        this.schema = schema;
    }

    /** The next piece, or null after the last one. */
    public Piece next() {
        if (!begun) {
            begun = true;
            digest.update(SnapshotFormat.MAGIC);
            return new Piece(ByteBuffer.wrap(SnapshotFormat.MAGIC.clone()), null);
        }
        while (next != null) {
            SnapshotChunk.Start start = next;
            SnapshotChunk chunk = SnapshotChunk.encode(view, schema, start);
            next = chunk.next();
            if (chunk.rows() > 0) {
                rows += chunk.rows();
                digest.update(chunk.bytes().duplicate());
                return new Piece(chunk.bytes(), start);
            }
        }
        return ended ? null : end();
    }

    /** A number that identifies the content, once all is written. */
    public long checksum() {
        return checksum;
    }

    private Piece end() {
        ended = true;
        ByteBuffer end = ByteBuffer.allocate(SnapshotFormat.END_BYTES).putInt(0).putLong(rows);
        digest.update(end.array(), 0, end.position());
        byte[] sum = digest.digest();
        checksum = ByteBuffer.wrap(sum).getLong();
        return new Piece(end.put(sum).flip(), null);
    }
}
