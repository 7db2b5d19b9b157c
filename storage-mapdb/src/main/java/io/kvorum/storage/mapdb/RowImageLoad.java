package io.kvorum.storage.mapdb;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.storage.mapdb.value.ValueRecord;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.function.Function;

/** The rows of a {@link RowImage}. Each is verified and added to a new store as it is read. One thread. */
final class RowImageLoad implements SortedRows {
    private final ImageInput image;
    private final List<Keyspace> keyspaces;
    private final BulkLoad target;

    private boolean ended;
    private ByteBuffer chunk = ByteBuffer.allocate(0);
    private Keyspace keyspace;
    private Bytes key;
    private Bytes value;
    private IOException writeFailure;

    RowImageLoad(ImageInput image, List<Keyspace> keyspaces, BulkLoad target) {
        this.image = image;
        this.keyspaces = keyspaces;
        this.target = target;
    }

    /** @throws IOException if the new store could not be written */
    WriteBatch run(Function<SortedRows, WriteBatch> reader) throws IOException {
        try {
            WriteBatch changes = reader.apply(this);
            if (!ended) {
                throw new IllegalStateException("the reader did not read all rows of the image");
            }
            return changes;
        } catch (UncheckedIOException failed) {
            if (writeFailure != null) {
                throw writeFailure;
            }
            throw failed;
        }
    }

    @Override
    public boolean next() {
        if (!ended && !chunk.hasRemaining()) {
            readChunk();
        }
        if (ended) {
            return false;
        }
        boolean isRecord = chunk.get() != 0;
        // A copy, because the tree's inner nodes keep keys, and each would keep its whole chunk in memory
        key = Bytes.copyOf(take(chunk.getShort()).toByteBuffer());
        value = take(chunk.getInt());
        try {
            if (isRecord) {
                ValueRecord record = ValueRecord.copyOf(value)
                        .orElseThrow(() -> image.damaged("a record does not match its checksum"));
                value = record.value();
                target.row(keyspace, key, record);
            } else {
                target.row(keyspace, key, value);
            }
        } catch (IOException failed) {
            writeFailure = failed;
            throw new UncheckedIOException(failed);
        }
        return true;
    }

    private Bytes take(int length) {
        int start = chunk.position();
        chunk.position(start + length);
        return Bytes.wrap(chunk.array(), start, length);
    }

    private void readChunk() {
        long position = image.position();
        ByteBuffer header = image.read(MapDbImages.CHUNK_HEADER_BYTES);
        int size = header.getInt();
        int checksum = header.getInt();
        int index = header.getInt();
        if (size < 0
                || size > MapDbStorage.VALUE_BYTES_MAX + MapDbImages.CHUNK_BYTES
                || index < 0
                || index >= keyspaces.size()) {
            throw image.damaged("a chunk has an invalid header");
        }
        chunk = image.read(size);
        if (checksum != MapDbImages.checksum(position, index, chunk.duplicate())) {
            throw image.damaged("a chunk does not match its checksum");
        }
        keyspace = keyspaces.get(index);
        ended = size == 0;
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
}
