package io.kvorum.engine.export;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.kvorum.api.answer.Rows;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.ExportSnapshot;
import io.kvorum.spi.export.SnapshotReason;
import io.kvorum.spi.export.StateHash;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageException;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.RowHash;
import io.kvorum.state.backup.FrozenState;
import io.kvorum.state.mvcc.row.RevisionBytes;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.state.snapshot.SnapshotWriter;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.OptionalLong;

/** A snapshot that is read straight from the storage, without a temporary file. Closing it never waits for a reader. */
final class FrozenSnapshot implements ExportSnapshot {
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
        try (Reading rows = new Reading();
                RowCursor cursor = rows.scan(EngineRows.KEYS, KeyRange.ALL, false, Integer.MAX_VALUE)) {
            while (cursor.next()) {
                Bytes value = cursor.value();
                ByteString row = UnsafeByteOperations.unsafeWrap(value.array(), value.offset(), value.length());
                visitor.visit(RetainedEntry.keyChange(
                        Rows.key(row), Rows.isTombstone(row) ? null : row, RevisionBytes.main(cursor.key())));
                requireOpen();
            }
        } catch (StorageException failure) {
            throw unreadable(failure);
        }
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        try (Reading rows = new Reading()) {
            SnapshotWriter writer = new SnapshotWriter(rows, state.schema());
            for (SnapshotWriter.Piece piece = writer.next(); piece != null; piece = writer.next()) {
                piece.writeTo(out);
                requireOpen();
            }
        } catch (StorageException failure) {
            throw unreadable(failure);
        }
    }

    @Override
    public Optional<StateHash> hash() throws IOException {
        Reading reading = new Reading();
        try (reading) {
            OptionalLong hash = state.hash(frozen, position.revision());
            return hash.isPresent() ? Optional.of(new StateHash(RowHash.VERSION, hash.getAsLong())) : Optional.empty();
        } catch (StorageException failure) {
            throw unreadable(failure);
        }
    }

    private IOException unreadable(StorageException failure) {
        return new IOException(
                "cannot read the snapshot at entry " + position.index() + ": " + failure.getMessage(), failure);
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

    /** One reader's use of the rows, which stay available until it is closed. */
    private final class Reading implements StorageSnapshot {
        Reading() throws IOException {
            synchronized (FrozenSnapshot.this) {
                requireOpen();
                readers++;
            }
        }

        @Override
        public Bytes get(Keyspace keyspace, Bytes key) {
            return frozen.rows().get(keyspace, key);
        }

        @Override
        public RowCursor scan(Keyspace keyspace, KeyRange range, boolean descending, int limit) {
            return frozen.rows().scan(keyspace, range, descending, limit);
        }

        @Override
        public long approximateBytes() {
            return frozen.rows().approximateBytes();
        }

        @Override
        public void close() {
            synchronized (FrozenSnapshot.this) {
                readers--;
                releaseIfUnused();
            }
        }
    }
}
