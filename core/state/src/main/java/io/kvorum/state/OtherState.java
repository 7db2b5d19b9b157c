package io.kvorum.state;

import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.RowSource;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StoredRows;
import io.kvorum.state.mvcc.CheckpointFiles;
import io.kvorum.state.mvcc.IndexSource;
import io.kvorum.state.part.Replacement;
import io.kvorum.state.part.ReplicatedPart;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.state.schema.FilteredRows;
import io.kvorum.state.schema.Schema;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A whole state that is made of rows beside the present one: at a start of those in the storage, else of a snapshot's. */
final class OtherState {
    private final List<Replacement> parts = new ArrayList<>();
    private final Map<Keyspace, Replacement> byKeyspace = new LinkedHashMap<>();

    OtherState(List<? extends ReplicatedPart> all) {
        for (ReplicatedPart part : all) {
            Replacement replacement = part.beginReplacement();
            parts.add(replacement);
            part.keyspaces().forEach(keyspace -> byKeyspace.put(keyspace, replacement));
        }
    }

    /** Hears all that the storage holds. Blocks for the disk. */
    void addAll(RowSource storage, IndexSource source) {
        byKeyspace.forEach((keyspace, replacement) -> replacement.addAll(keyspace, storage, source));
    }

    /** Adds the rows of an image, and verifies that they are the state after entry {@code index}. Blocks on disk I/O. */
    void addImage(SortedRows rows, Schema schema, long index, Optional<CheckpointFiles> checkpoint) {
        if (rows instanceof StoredRows stored) {
            try (StoredRows others = stored.without(EngineRows.KEYS)) {
                ImageRows.verify(hearing(others), schema, index);
            }
            byKeyspace.get(EngineRows.KEYS).addAll(EngineRows.KEYS, stored.source(), IndexSource.of(checkpoint));
        } else {
            ImageRows.verify(hearing(rows), schema, index);
        }
    }

    /** Rows that are heard here while somebody goes through them. */
    SortedRows hearing(SortedRows rows) {
        return FilteredRows.observed(
                rows, row -> byKeyspace.get(row.keyspace()).add(row.keyspace(), row.key(), row.value()));
    }

    /**
     * Becomes the state. Apply lane.
     *
     * @param install puts the rows into the storage, if they are not there yet
     */
    void takeOver(Runnable install) {
        parts.forEach(Replacement::begin);
        try {
            install.run();
            parts.forEach(Replacement::takeOver);
        } finally {
            parts.forEach(Replacement::end);
        }
    }
}
