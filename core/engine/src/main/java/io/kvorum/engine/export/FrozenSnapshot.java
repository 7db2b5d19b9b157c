package io.kvorum.engine.export;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.kvorum.api.answer.Rows;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.ExportSnapshot;
import io.kvorum.spi.export.KeyChange;
import io.kvorum.spi.export.SnapshotReason;
import io.kvorum.spi.export.StateHash;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.RowHash;
import io.kvorum.state.backup.FrozenState;
import io.kvorum.state.mvcc.row.RevisionBytes;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.state.snapshot.SnapshotWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** A snapshot that is read straight from the storage, without a temporary file. Closing it never waits for a reader. */
final class FrozenSnapshot implements ExportSnapshot {
    private static final int PAGE_BYTES = 256 << 10;

    private final ReplicatedState state;
    private final FrozenState frozen;
    private final ExportPosition position;
    private final SnapshotReason reason;
    private final Optional<ExportPosition> previous;
    private volatile boolean closed;
    private int readers;

    /** Freezes the state, which is at {@code position}. Apply lane. */
    FrozenSnapshot(
            ReplicatedState state, ExportPosition position, SnapshotReason reason, Optional<ExportPosition> previous) {
        this.state = state;
        this.frozen = state.freeze();
        this.position = position;
        this.reason = reason;
        this.previous = previous;
    }

    @Override
    public ExportPosition position() {
        return position;
    }

    @Override
    public SnapshotReason reason() {
        return reason;
    }

    @Override
    public Optional<ExportPosition> previous() {
        return previous;
    }

    @Override
    public long compactRevision() {
        return Math.max(0, frozen.compactRevision());
    }

    @Override
    public void forEachChange(ChangeVisitor visitor) throws IOException {
        List<KeyChange> page = new ArrayList<>();
        Optional<Bytes> next = Optional.of(Bytes.EMPTY);
        while (next.isPresent()) {
            Bytes from = next.get();
            next = read(() -> readPage(from, page));
            for (KeyChange change : page) {
                visitor.visit(change);
                requireOpen();
            }
            page.clear();
        }
    }

    /** Returns the row at which the next page starts. */
    private Optional<Bytes> readPage(Bytes from, List<KeyChange> page) {
        long bytes = 0;
        try (RowCursor cursor =
                frozen.rows().scan(EngineRows.KEYS, new KeyRange(from, null), false, Integer.MAX_VALUE)) {
            while (cursor.next()) {
                if (bytes >= PAGE_BYTES) {
                    return Optional.of(cursor.key());
                }
                Bytes value = cursor.value();
                ByteString row = UnsafeByteOperations.unsafeWrap(value.array(), value.offset(), value.length());
                page.add(RetainedEntry.keyChange(
                        Rows.key(row), Rows.isTombstone(row) ? null : row, RevisionBytes.main(cursor.key())));
                bytes += value.length();
            }
        }
        return Optional.empty();
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        SnapshotWriter writer = new SnapshotWriter(frozen.rows(), state.schema());
        for (SnapshotWriter.Piece piece = read(writer::next); piece != null; piece = read(writer::next)) {
            piece.writeTo(out);
        }
    }

    @Override
    public Optional<StateHash> hash() throws IOException {
        OptionalLong hash = read(() -> state.hash(frozen, position.revision()));
        return hash.isPresent() ? Optional.of(new StateHash(RowHash.VERSION, hash.getAsLong())) : Optional.empty();
    }

    /** Keeps the rows for the duration of a step, which must not call the exporter: a blocked exporter could then not be made to yield. */
    private <T> T read(Supplier<T> step) throws IOException {
        synchronized (this) {
            requireOpen();
            readers++;
        }
        try {
            return step.get();
        } catch (StorageException failure) {
            throw new IOException(
                    "cannot read the snapshot at entry " + position.index() + ": " + failure.getMessage(), failure);
        } finally {
            synchronized (this) {
                readers--;
                releaseIfUnused();
            }
        }
    }

    private void requireOpen() throws IOException {
        if (closed) {
            throw new IOException("the snapshot at entry " + position.index() + " is closed");
        }
    }

    boolean isClosed() {
        return closed;
    }

    @Override
    public synchronized void close() {
        closed = true;
        releaseIfUnused();
    }

    private void releaseIfUnused() {
        if (closed && readers == 0) {
            frozen.rows().close();
        }
    }
}
