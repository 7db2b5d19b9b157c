package io.kvorum.state.snapshot;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.state.schema.Schema;
import java.nio.ByteBuffer;
import java.util.concurrent.CancellationException;
import java.util.function.BooleanSupplier;

/** Reads a spool row by row and checks every chunk before a row of it is given out. One thread; blocks. */
public final class SnapshotReader implements SortedRows {
    private final SpoolFile file;
    private final Schema schema;
    private final BooleanSupplier givenUp;
    private long position = SnapshotFormat.MAGIC.length;
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private Keyspace keyspace;
    private Bytes key;
    private Bytes value;

    /** @param givenUp whether nobody wants the rest: the next chunk is not read then */
    public SnapshotReader(SpoolFile file, Schema schema, BooleanSupplier givenUp) {
        this.file = file;
        this.schema = schema;
        this.givenUp = givenUp;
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
        if (givenUp.getAsBoolean()) {
            throw new CancellationException("loading the snapshot was canceled");
        }
        ByteBuffer header = ByteBuffer.allocate(SnapshotFormat.CHUNK_HEADER_BYTES);
        readFully(file, position, header);
        int length = header.getInt();
        if (length == 0) {
            return false;
        }
        if (length < 0 || position + length > file.size()) {
            throw new DamagedSnapshotException(
                    "the snapshot chunk at offset " + position + " has the invalid length " + length);
        }
        ByteBuffer payload = ByteBuffer.allocate(length);
        readFully(file, position + SnapshotFormat.CHUNK_HEADER_BYTES, payload);
        if (SnapshotFormat.checksum(payload) != header.getInt()) {
            throw new DamagedSnapshotException("the snapshot chunk at offset " + position + " is damaged");
        }
        position += SnapshotFormat.CHUNK_HEADER_BYTES + length;
        chunk = payload;
        return true;
    }

    /** Rows share their chunk's array: it is read once and never written again. */
    private Bytes take(int length) {
        Bytes taken = Bytes.wrap(chunk.array(), chunk.arrayOffset() + chunk.position(), length);
        chunk.position(chunk.position() + length);
        return taken;
    }

    /** Fills a buffer from a position on; fails if the file ends before. */
    public static void readFully(SpoolFile file, long position, ByteBuffer target) {
        int start = target.position();
        while (target.hasRemaining()) {
            if (file.read(position + target.position() - start, target) == 0) {
                throw new DamagedSnapshotException(
                        "the snapshot is truncated: it ends at offset " + file.size() + ", in the middle of a chunk");
            }
        }
        target.position(start);
    }
}
