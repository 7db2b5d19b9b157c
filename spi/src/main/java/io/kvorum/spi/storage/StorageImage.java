package io.kvorum.spi.storage;

import io.kvorum.spi.Experimental;
import java.nio.ByteBuffer;
import java.util.OptionalLong;

/**
 * An immutable state of a storage, as bytes in the storage's own format (STO-12). One thread at a time; may block for the disk.
 * Experimental until a third-party storage uses it.
 */
@Experimental
public interface StorageImage extends AutoCloseable {
    /** The rows that the image contains. They are closed with the image. */
    StorageSnapshot rows();

    /** Performs one short step of computing the length in bytes. Called repeatedly until it returns the length, before any read. */
    OptionalLong measure();

    /** Fills {@code target} from {@code position} on. The range lies within the image; ranges may be read repeatedly, in any order. */
    void read(long position, ByteBuffer target);

    /** Releases the image's disk space. Must be quick; may be repeated, also after the storage was closed. */
    @Override
    void close();
}
