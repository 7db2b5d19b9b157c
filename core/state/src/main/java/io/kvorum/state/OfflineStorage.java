package io.kvorum.state;

import io.kvorum.spi.storage.LoadedRows;
import io.kvorum.spi.storage.SortedRows;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageDecorator;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.mvcc.IndexSource;
import io.kvorum.state.mvcc.RestoredHistory;
import io.kvorum.state.mvcc.row.SpilledRows;
import io.kvorum.state.schema.EngineRows;
import io.kvorum.state.schema.FilteredRows;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * A storage that a tool fills, and then changes both directly and through its state. The keys are indexed while they are loaded, and each
 * {@link #openState} passes that index on. Only a direct change of the keys' history makes the next one read it again. One thread.
 */
@NullMarked
public final class OfflineStorage extends StorageDecorator {
    private static final IndexSource ALL_ROWS = IndexSource.of(Optional.empty());

    private IndexSource index = ALL_ROWS;

    /** @param backend opened with {@link ReplicatedState#keyspaces()} */
    public OfflineStorage(StorageBackend backend) {
        super(backend);
    }

    /** Loads the state as it is stored now. The state that the previous call returned must no longer be used. Blocks on disk I/O. */
    public ReplicatedState openState() {
        ReplicatedState state = openLastState();
        index = IndexSource.continuing(state.keys(), state.leases().unordered());
        return state;
    }

    /** The same, but keeps no reference to the index, so that its heap is free once the caller has dropped the state. */
    public ReplicatedState openLastState() {
        SpilledRows.discard(this);
        RestoredHistory history = index.read(backend);
        index = ALL_ROWS;
        return new ReplicatedState(
                ReplicatedState.marked(backend, List.of()), StateContext.alone(), storage -> history);
    }

    @Override
    public void replaceAll(SortedRows rows) {
        index = ALL_ROWS;
        RestoredHistory loaded = new RestoredHistory();
        backend.replaceAll(FilteredRows.observed(rows, row -> {
            if (row.keyspace().equals(EngineRows.KEYS)) {
                loaded.add(row.key(), row.value());
            }
        }));
        index = storage -> loaded;
    }

    @Override
    public LoadedRows load(SortedRows rows) {
        index = ALL_ROWS;
        return backend.load(rows);
    }

    @Override
    public void apply(WriteBatch batch) {
        for (int i = 0; i < batch.size(); i++) {
            if (batch.keyspace(i).equals(EngineRows.KEYS)) {
                index = ALL_ROWS;
            }
        }
        backend.apply(batch);
    }
}
