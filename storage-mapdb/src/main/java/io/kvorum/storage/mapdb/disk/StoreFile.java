package io.kvorum.storage.mapdb.disk;

import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * One open file.
 *
 * <p>Reads and syncs may run beside the one thread that writes. An interrupt closes the channel for all threads, so a client's thread
 * uses a {@link StoreReader}, or a file of its own that it can open again.
 */
public interface StoreFile extends AutoCloseable {
    long length() throws IOException;

    /** Fills {@code target} from {@code position} on; stops early at the end of the file only. */
    void read(ByteBuffer target, long position) throws IOException;

    /** Writes all that is left in {@code source}. */
    void write(ByteBuffer source, long position) throws IOException;

    /** Makes the file at least {@code length} bytes long; what is added reads as zeros. */
    void extend(long length) throws IOException;

    /** Makes what was written durable, with the length of the file. */
    void sync() throws IOException;

    @Override
    void close() throws IOException;
}
