package io.kvorum.spi.volume;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * An open file. Reads and syncs may run concurrently with one writer. Interrupting a thread during a call may close the file for all
 * threads, which then get a {@link java.nio.channels.ClosedChannelException}.
 *
 * @since 1.10
 */
public interface VolumeFile extends Closeable {
    long length() throws IOException;

    /** Fills {@code target} from {@code position}. Returns false if the file ends first; the buffer's position shows what was read. */
    boolean read(ByteBuffer target, long position) throws IOException;

    /**
     * Writes all remaining bytes of {@code source}. A gap before {@code position} reads as zeros.
     *
     * @throws VolumeFullException if space runs out; some of the bytes may have been written
     */
    void write(ByteBuffer source, long position) throws IOException;

    /** Shortens the file, if it is longer than {@code length}. */
    void truncate(long length) throws IOException;

    /** Makes the content and the length durable, but not the name. Never retry a failed sync: it could succeed although data was lost. */
    void sync() throws IOException;
}
