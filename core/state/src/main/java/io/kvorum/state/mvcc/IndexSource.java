package io.kvorum.state.mvcc;

import io.kvorum.spi.storage.RowSource;
import io.kvorum.state.mvcc.key.ClientKey;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Provides the key index for the rows of a storage. */
@NullMarked
@FunctionalInterface
public interface IndexSource {
    /** May block on disk I/O. */
    RestoredHistory read(RowSource storage);

    /** Reads the checkpoint, if there is a usable one, and the rows that it lacks. */
    static IndexSource of(Optional<CheckpointFiles> checkpoint) {
        return storage -> RestoredHistory.of(storage, checkpoint);
    }

    /**
     * Continues with the index of a store on the same rows. That store must have published its changes, and is no longer used.
     *
     * @param leases those of that store's state
     */
    static IndexSource continuing(MvccStore store, Iterable<? extends AttachedLease> leases) {
        return storage -> {
            RestoredHistory history = new RestoredHistory(store.index(), store.publishedRevision());
            history.checkpoints().takeOver(store.checkpoints());
            leases.forEach(lease -> lease.keys().forEach(key -> history.leases().put(new ClientKey(key), lease.id())));
            return history;
        };
    }
}
