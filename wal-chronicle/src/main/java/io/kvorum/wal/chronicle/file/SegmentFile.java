package io.kvorum.wal.chronicle.file;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * A segment's {@code .cq4} file beside Chronicle: for reading, for the durable mark and for the barrier. Any thread; a
 * thread that is interrupted inside closes it, so lanes are never interrupted.
 */
public interface SegmentFile extends Closeable {
    /** Reads at a position; -1 at the end of the file. */
    int read(ByteBuffer target, long position) throws IOException;

    /**
     * Writes all that is left in {@code source} at a position.
     *
     * @throws NoSpaceException if there is no space for it, or for all of it
     */
    void write(ByteBuffer source, long position) throws IOException;

    /** Makes durable what was written to the file by whatever way, mapped memory included. */
    void force(boolean withMetadata) throws IOException;

    /** Frees the space after a length, if the file is longer and may be changed. Need not be durable. */
    default void trim(long bytes) throws IOException {}

    /** Present length in bytes. */
    long size() throws IOException;
}
