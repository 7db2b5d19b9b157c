package io.kvorum.wal.chronicle.file;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.volume.VolumeFullException;
import java.io.IOException;

/** Puts documents into one segment. One thread at a time; it may be handed over. */
public interface SegmentAppender extends AutoCloseable {
    /**
     * Appends one document: {@code head} and then {@code payload}.
     *
     * @return position in the file of the document's first byte, which {@link DocumentFrame#LENGTH_BYTES} precede
     * @throws VolumeFullException if there is no space now; nothing was appended, and more may be
     */
    long append(byte[] head, int headOffset, int headLength, Bytes... payload) throws VolumeFullException;

    /** Has all documents written to the file, where reads find them and a force covers them. Any thread. */
    void flush() throws IOException;

    /** Position in the file behind the newest document. */
    long end();

    @Override
    void close();
}
