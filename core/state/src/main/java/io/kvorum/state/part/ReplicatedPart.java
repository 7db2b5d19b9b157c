package io.kvorum.state.part;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.state.schema.RowKind;
import io.kvorum.state.schema.Schema;
import java.util.List;

/**
 * A part of the state that all members have alike, because each changes it by the same entries of the log.
 *
 * <p>For each drained list of entries the apply lane runs the {@link #handlers} of their operations, then calls
 * {@link #drainInto}, {@link #publish} and {@link #afterPublication}. All methods are that lane's, but for the first two.
 */
public interface ReplicatedPart {
    /** Where its rows are; always the same, and no other part's. They are in snapshots and in the hash of members. */
    List<Keyspace> keyspaces();

    /** What rows it has there. One of the engine's own has them in {@link EngineRows}. */
    default List<RowKind> rows() {
        return EngineRows.in(keyspaces());
    }

    /** How its operations are executed; always the same. */
    List<Handler<?, ?>> handlers();

    /**
     * Whether a row must be the same on all members after the same entry. Rows for which that is not so say why; whoever changes the
     * answer raises the version of the hash of rows.
     */
    default boolean isCompared(Keyspace keyspace, Bytes key) {
        return true;
    }

    /** False if no row {@linkplain #isCompared is compared}, so that none has to be read: there may be gigabytes of them. */
    default boolean hasComparedRows() {
        return true;
    }

    /** Begins to take other rows over: those of the storage at a start, or those of another member's snapshot. Any thread. */
    Replacement beginReplacement();

    /** What the rows that no client can delete take in an in-memory storage, in bytes. Any thread. */
    default long keptRowBytes() {
        return 0;
    }

    /** Adds all rows that changed and were not written by a {@link Handler}. */
    default void drainInto(WriteBatch batch) {}

    /** The rows are stored: readers may see what was changed. */
    default void publish() {}

    /** All parts have published, and callers have their answers. */
    default void afterPublication() {}

    /** All rows of several parts. */
    static Schema schemaOf(List<? extends ReplicatedPart> parts) {
        return new Schema(
                keyspacesOf(parts),
                parts.stream().flatMap(part -> part.rows().stream()).toList());
    }

    /** Where the rows of several parts are. */
    static List<Keyspace> keyspacesOf(List<? extends ReplicatedPart> parts) {
        return parts.stream().flatMap(part -> part.keyspaces().stream()).toList();
    }
}
