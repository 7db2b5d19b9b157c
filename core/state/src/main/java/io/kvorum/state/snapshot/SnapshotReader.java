package io.kvorum.state.snapshot;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.state.schema.Schema;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;

/**
 * Reads a snapshot row by row and checks every chunk before a row of it is given out. It does not read the row count and the digest at the
 * end. One thread; blocks.
 */
public final class SnapshotReader implements SortedRows {
    private final InputStream in;
    private final Schema schema;
    private long position;
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private Keyspace keyspace;
    private Bytes key;
    private Bytes value;

    /** @param in stays open; its failures are thrown as {@link UncheckedIOException} */
    public SnapshotReader(InputStream in, Schema schema) {
        this.in = in;
        this.schema = schema;
    }

    @Override
    public boolean next() {
        while (!chunk.hasRemaining()) {
            if (!nextChunk()) {
                return false;
            }
        }
        int number = chunk.get();
        keyspace = schema.numbered(number)
                .orElseThrow(() -> new DamagedSnapshotException(
                        "the snapshot contains rows of kind " + number + ", which this release does not support"))
                .keyspace();
        key = take(chunk.getShort() & 0xffff);
        value = take(chunk.getInt());
        return true;
    }

    @Override
    public Keyspace keyspace() {
        return keyspace;
    }

    @Override
    public Bytes key() {
        return key;
    }

    @Override
    public Bytes value() {
        return value;
    }

    private boolean nextChunk() {
        if (position == 0 && !read(SnapshotFormat.MAGIC.length).equals(ByteBuffer.wrap(SnapshotFormat.MAGIC))) {
            throw new DamagedSnapshotException(
                    "the snapshot has an unknown format: it is damaged, or was written by a newer release");
        }
        long offset = position;
        ByteBuffer header = read(SnapshotFormat.CHUNK_HEADER_BYTES);
        int length = header.getInt();
        if (length == 0) {
            return false;
        }
        if (length < 0) {
            throw new DamagedSnapshotException(
                    "the snapshot chunk at offset " + offset + " has the invalid length " + length);
        }
        ByteBuffer payload = read(length);
        if (SnapshotFormat.checksum(payload) != header.getInt()) {
            throw new DamagedSnapshotException("the snapshot chunk at offset " + offset + " is damaged");
        }
        chunk = payload;
        return true;
    }

    /** Rows share their chunk's array: it is read once and never written again. */
    private Bytes take(int length) {
        Bytes taken = Bytes.wrap(chunk.array(), chunk.arrayOffset() + chunk.position(), length);
        chunk.position(chunk.position() + length);
        return taken;
    }

    private ByteBuffer read(int length) {
        byte[] bytes;
        int count;
        try {
            if (length <= SnapshotFormat.CHUNK_BYTES) {
                bytes = new byte[length];
                count = in.readNBytes(bytes, 0, length);
            } else {
                // The length may be damaged, so memory is allocated only for bytes that arrive.
                bytes = in.readNBytes(length);
                count = bytes.length;
            }
        } catch (IOException failure) {
            throw new UncheckedIOException(failure.getMessage(), failure);
        }
        position += count;
        if (count < length) {
            throw new DamagedSnapshotException(
                    "the snapshot is truncated: it ends at offset " + position + ", in the middle of a chunk");
        }
        return ByteBuffer.wrap(bytes);
    }
}
