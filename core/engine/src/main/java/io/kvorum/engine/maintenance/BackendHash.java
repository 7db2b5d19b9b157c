package io.kvorum.engine.maintenance;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.engine.read.ReadLanes;
import io.kvorum.spi.runtime.Lane;
import io.kvorum.spi.storage.Keyspace;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.StorageSnapshot;
import io.kvorum.state.RowHash;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntConsumer;

/**
 * Hashes all rows of the storage as of one moment (R309). Unlike the hash of the history it depends on how far a compaction
 * has come, so that equal members may differ for a while.
 *
 * @param applyLane the storage's writer, where the moment is taken
 * @param lanes where the rows are read
 */
public record BackendHash(
        Lane applyLane, StorageBackend backend, List<Keyspace> keyspaces, ReadLanes lanes, HashMeters meters) {
    /** Any thread; one of the callbacks runs, on a lane or the caller's thread. */
    public void compute(IntConsumer hash, Consumer<KvorumException> onRefusal) {
        if (!applyLane.offer(() -> freeze(hash, onRefusal))) {
            onRefusal.accept(new KvorumException(ErrorCode.TOO_MANY_REQUESTS));
        }
    }

    private void freeze(IntConsumer hash, Consumer<KvorumException> onRefusal) {
        StorageSnapshot view = backend.snapshot();
        boolean accepted = lanes.offerScan(() -> {
            try (view) {
                hash.accept(meters.ofRows(() -> RowHash.of(view, keyspaces)));
            }
        });
        if (!accepted) {
            view.close();
            onRefusal.accept(new KvorumException(ErrorCode.TOO_MANY_REQUESTS));
        }
    }
}
