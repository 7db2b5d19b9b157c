package io.kvorum.spi.export;

import java.io.IOException;
import java.io.OutputStream;
import java.util.Optional;

/**
 * A consistent view of the whole state at one position. While it is open, the storage keeps the rows that it shows, so close it promptly.
 *
 * <p>One thread at a time may read it, any number of times; reading blocks for the disk. The server closes it when the session ends, and
 * reading then fails with an {@link IOException}.
 */
public interface ExportSnapshot extends AutoCloseable {
    /** The position of the last entry that the snapshot includes. */
    ExportPosition position();

    /** Why the exporter receives it. */
    SnapshotReason reason();

    /** Where the exporter was before: its last delivered entry, or a position from {@link Exporter#start}. Empty if it is new. */
    Optional<ExportPosition> previous();

    /** The revision up to which the key history is compacted; 0 if it is complete. */
    long compactRevision();

    /**
     * Visits the stored key history in revision order. Replaying it into an empty map gives the current keys. It contains every change
     * after {@link #compactRevision}, so it can fill a gap that starts at or after that revision.
     */
    void forEachChange(ChangeVisitor visitor) throws IOException;

    /**
     * Writes the whole state, including members, leases and password hashes, in the format of the snapshots that members send to each
     * other. Later releases can read it. Does not close the stream.
     */
    void writeTo(OutputStream out) throws IOException;

    /** Computes the hash of the state. Empty if the cluster has compacted its history since the snapshot was taken. */
    Optional<StateHash> hash() throws IOException;

    /** Releases the view. Any thread; may be repeated. */
    @Override
    void close();

    /** Receives the changes of {@link #forEachChange}. */
    @FunctionalInterface
    interface ChangeVisitor {
        /** Receives the next change, and may keep it. */
        void visit(KeyChange change) throws IOException;
    }
}
