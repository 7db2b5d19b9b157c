package io.kvorum.archive.recovery;

import io.kvorum.archive.format.Archive;
import io.kvorum.archive.format.ArchiveException;
import io.kvorum.archive.format.ArchiveObject;
import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.snapshot.DamagedSnapshotException;
import io.kvorum.state.snapshot.SnapshotReader;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;

/** Streams a base snapshot into a state, and reports the progress. */
final class BaseRows extends FilterInputStream {
    private final ReplayListener listener;
    private long position;

    private BaseRows(InputStream in, ReplayListener listener) {
        super(in);
        this.listener = listener;
    }

    /** Replaces the state. After a failure, the state is unchanged. */
    static void load(Archive archive, ArchiveObject base, ReplicatedState state, ReplayListener listener)
            throws IOException {
        try (InputStream in = archive.readBase(base)) {
            try (LoadedRows rows = state.load(new SnapshotReader(new BaseRows(in, listener), state.schema()))) {
                in.transferTo(OutputStream.nullOutputStream()); // Verifies the last frames
                rows.install();
            }
        } catch (NoSuchFileException deleted) {
            throw new ArchiveException("object " + base.name() + " is missing", deleted);
        } catch (RuntimeException failure) {
            // The storage may wrap exceptions thrown while it reads the rows.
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
    public int read(byte[] target, int offset, int length) {
        try {
            int count = in.read(target, offset, length);
            position += Math.max(0, count);
            listener.loading(position);
            return count;
        } catch (IOException failure) {
            throw new UncheckedIOException(ArchiveException.describe(failure), failure);
        }
    }
}
