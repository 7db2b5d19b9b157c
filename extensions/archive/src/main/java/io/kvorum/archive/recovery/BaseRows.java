package io.kvorum.archive.recovery;

import io.kvorum.archive.format.Archive;
import io.kvorum.archive.format.ArchiveException;
import io.kvorum.archive.format.ArchiveObject;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.snapshot.DamagedSnapshotException;
import io.kvorum.state.snapshot.SnapshotFormat;
import io.kvorum.state.snapshot.SnapshotReader;
import io.kvorum.state.snapshot.SpoolFile;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;

/** Streams a base snapshot into a state. It stands in for a spool file, because {@link SnapshotReader} reads sequentially. */
final class BaseRows implements SpoolFile {
    private final InputStream in;
    private final ReplayListener listener;

    private BaseRows(InputStream in, ReplayListener listener) {
        this.in = in;
        this.listener = listener;
    }

    /** Replaces the state. After a failure, the state is unchanged. */
    static void load(Archive archive, ArchiveObject base, ReplicatedState state, ReplayListener listener)
            throws IOException {
        try (InputStream in = archive.readBase(base)) {
            if (!Arrays.equals(in.readNBytes(SnapshotFormat.MAGIC.length), SnapshotFormat.MAGIC)) {
                throw new ArchiveException(
                        "object " + base.name() + " is a snapshot of a newer release; use that release");
            }
            try (LoadedRows rows =
                    state.load(new SnapshotReader(new BaseRows(in, listener), state.schema(), () -> false))) {
                in.transferTo(OutputStream.nullOutputStream()); // Verifies the last frames
                rows.install();
            }
        } catch (NoSuchFileException deleted) {
            throw new ArchiveException("object " + base.name() + " is missing", deleted);
        } catch (RuntimeException failure) {
            // A storage may wrap what the rows throw.
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                if (cause instanceof ArchiveException damaged) {
                    throw damaged;
                }
                if (cause instanceof DamagedSnapshotException) {
                    throw new ArchiveException("cannot load object " + base.name() + ": " + cause.getMessage(), cause);
                }
            }
            throw failure;
        }
    }

    @Override
    public int read(long position, ByteBuffer target) {
        try {
            int count = in.readNBytes(target.array(), target.arrayOffset() + target.position(), target.remaining());
            target.position(target.position() + count);
            listener.loading(position + count);
            return count;
        } catch (IOException failure) {
            throw new UncheckedIOException(ArchiveException.describe(failure), failure);
        }
    }

    @Override
    public long size() {
        return Long.MAX_VALUE;
    }

    @Override
    public void append(ByteBuffer bytes) {
        throw new UnsupportedOperationException("a base snapshot is read-only");
    }

    @Override
    public void delete() {
        throw new UnsupportedOperationException("a base snapshot is read-only");
    }
}
