package io.kvorum.benchmarks.replay;

import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;

/** Numbers for each revision, in a temporary file, so that the heap does not limit a recording's length. Cells start as 0. */
final class LongTable implements Closeable {
    private final FileChannel file;
    private final long firstRevision;
    private final int columns;

    LongTable(long firstRevision, int columns) throws IOException {
        file = FileChannel.open(
                Files.createTempFile("kvorum-replay-", null),
                StandardOpenOption.READ,
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        this.firstRevision = firstRevision;
        this.columns = columns;
    }

    long get(long revision, int column) {
        ByteBuffer cell = ByteBuffer.allocate(Long.BYTES);
        try {
            if (revision >= firstRevision) {
                file.read(cell, offset(revision, column));
            }
        } catch (IOException failure) {
            throw failed(failure);
        }
        return cell.getLong(0);
    }

    void set(long revision, int column, long value) {
        try {
            file.write(ByteBuffer.allocate(Long.BYTES).putLong(0, value), offset(revision, column));
        } catch (IOException failure) {
            throw failed(failure);
        }
    }

    private long offset(long revision, int column) {
        return ((revision - firstRevision) * columns + column) * Long.BYTES;
    }

    private static UncheckedIOException failed(IOException cause) {
        return new UncheckedIOException(
                "cannot use a temporary file: " + cause.getMessage() + "; free space in "
                        + System.getProperty("java.io.tmpdir"),
                cause);
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
