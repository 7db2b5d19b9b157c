package io.kvorum.storage.mapdb.value;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageCorruptionException;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Resolves references that were read from the tree after this reader was opened. Keeps their files until it is closed. Any thread. */
public final class ValueReader implements AutoCloseable {
    private final ValueReaders readers;
    private final ValueDirectory directory;
    private final long marker;
    private final long epoch;
    private final int lastFile;

    ValueReader(ValueReaders readers, ValueDirectory directory, long marker, long epoch, int lastFile) {
        this.readers = readers;
        this.directory = directory;
        this.marker = marker;
        this.epoch = epoch;
        this.lastFile = lastFile;
    }

    boolean mayRead(ValueFile file, long retiredInEpoch) {
        return file.number() <= lastFile && epoch <= retiredInEpoch;
    }

    /** The value of the row for which the tree holds {@code stored}; null if that is null. */
    public @Nullable Bytes value(Bytes key, @Nullable Bytes stored) {
        return stored == null ? null : resolve(key, stored);
    }

    private Bytes resolve(Bytes key, Bytes stored) {
        ValueReference reference = ValueReference.decode(stored, marker);
        return reference == null ? stored : read(key, reference).value();
    }

    /** The size of the record that {@code stored} refers to, without reading it; 0 if it is an ordinary value. */
    public int recordBytes(Bytes stored) {
        ValueReference reference = ValueReference.decode(stored, marker);
        return reference == null ? 0 : reference.recordBytes();
    }

    /** The verified record that {@code stored} refers to, still compressed; {@code stored} itself if it is an ordinary value. */
    public ByteBuffer encoded(Bytes key, Bytes stored) {
        ValueReference reference = ValueReference.decode(stored, marker);
        return reference == null ? stored.toByteBuffer() : read(key, reference).toByteBuffer();
    }

    private ValueRecord read(Bytes key, ValueReference reference) {
        try {
            ValueRecord record = directory.read(reference.file(), reference.position(), reference.recordBytes());
            if (!record.key().equals(key)) {
                throw directory.damaged(reference.file(), reference.position(), "the record belongs to another row");
            }
            return record;
        } catch (StorageCorruptionException damage) {
            throw readers.report(this, damage);
        }
    }

    /** Reads and verifies the record that starts at {@code position}, whether or not a row refers to it. */
    public ValueRecord record(ValueFile file, long position) {
        try {
            return directory.read(file, position);
        } catch (StorageCorruptionException damage) {
            throw readers.report(this, damage);
        }
    }

    /** Copies from a file until it ends or {@code target} is full. Bytes that follow those which the verifier has seen are verified. */
    public void copy(ValueFile file, long position, ByteBuffer target, RecordVerifier verifier) {
        int count = (int) Math.min(target.remaining(), file.bytes() - position);
        ByteBuffer block = target.slice(target.position(), count);
        try {
            directory.fill(file.number(), position, block);
            long seen = verifier.position() - position;
            if (seen >= 0 && !verifier.add(block.position((int) Math.min(seen, count)))) {
                throw directory.damaged(
                        file.number(), verifier.recordStart(), "the record does not match its checksum");
            }
        } catch (StorageCorruptionException damage) {
            throw readers.report(this, damage);
        }
        target.position(target.position() + count);
    }

    /** Whether {@code stored} refers to the record at {@code position}. */
    public boolean refersTo(@Nullable Bytes stored, ValueFile file, long position) {
        ValueReference reference = stored == null ? null : ValueReference.decode(stored, marker);
        return reference != null && reference.file() == file.number() && reference.position() == position;
    }

    /** The rows of a tree's cursor with their values. Closing the result closes {@code stored}, but not this reader. */
    public RowCursor values(RowCursor stored) {
        return new RowCursor() {
            private Bytes value = Bytes.EMPTY;

            @Override
            public boolean next() {
                boolean found = stored.next();
                value = found ? resolve(stored.key(), stored.value()) : Bytes.EMPTY;
                return found;
            }

            @Override
            public Bytes key() {
                return stored.key();
            }

            @Override
            public Bytes value() {
                return value;
            }

            @Override
            public void close() {
                stored.close();
            }
        };
    }

    /** Idempotent. */
    @Override
    public void close() {
        readers.release(this);
    }
}
