package io.kvorum.spi.storage;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.Experimental;
import java.util.Optional;

/**
 * The rows that a damaged storage still holds, as of its last flush. A read that reaches a row that may be lost throws
 * {@link StorageException}, and does not affect later reads. Only ascending scans are supported. Not thread-safe.
 * Experimental until a third-party storage uses it.
 */
@Experimental
public interface RescuedStorage extends StorageSnapshot {
    /** Identifies the keyspace of a row, for a storage that has lost this information. */
    @FunctionalInterface
    interface RowFormats {
        /** Whether a row has the format of a {@link Keyspace.SizeClass#SMALL} keyspace. Must be true for all rows of that keyspace. */
        boolean matches(Keyspace keyspace, Bytes key, Bytes value);
    }

    /** The first key greater than {@code after}, which may be empty, whose row is readable. */
    Optional<Bytes> nextReadableKey(Keyspace keyspace, Bytes after);

    /**
     * Visits the copies of rows that can be found without the storage's index, in any order and possibly more than once. They may include
     * rows that were deleted, or written after the last flush.
     */
    void visitCopies(Keyspace keyspace, RowVisitor visitor);
}
