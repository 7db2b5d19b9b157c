package io.kvorum.tck.export;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.ExportSnapshot;
import io.kvorum.spi.export.KeyChange;
import io.kvorum.spi.export.SnapshotReason;
import io.kvorum.spi.export.StateHash;
import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** A snapshot of the scripted history, compacted at its own revision. Its bytes are not a real state. */
record ScriptedSnapshot(
        ExportPosition position, SnapshotReason reason, Optional<ExportPosition> previous, AtomicBoolean closed)
        implements ExportSnapshot {
    @Override
    public long compactRevision() {
        return position.revision();
    }

    @Override
    public void forEachChange(ChangeVisitor visitor) throws IOException {
        requireOpen();
        if (position.revision() > 1) {
            visitor.visit(change(position.revision()));
        }
    }

    /** Every revision after the first is a put of the same key. */
    static KeyChange change(long revision) {
        return new KeyChange(Bytes.utf8("key"), Bytes.utf8("value " + revision), revision, 2, revision - 1, 0);
    }

    @Override
    public void writeTo(OutputStream out) throws IOException {
        requireOpen();
        out.write(Bytes.utf8("state at " + position.index()).toByteArray());
    }

    @Override
    public Optional<StateHash> hash() throws IOException {
        requireOpen();
        return Optional.of(new StateHash(1, position.index()));
    }

    private void requireOpen() throws IOException {
        if (closed.get()) {
            throw new IOException("the snapshot is closed");
        }
    }

    @Override
    public void close() {
        closed.set(true);
    }
}
