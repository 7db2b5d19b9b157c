package io.kvorum.state.mvcc.row;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.RowSource;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.spi.storage.WriteBatch;
import io.kvorum.state.schema.EngineRows;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Writes the rows of a large revision to the storage ahead of the batch that completes it, so that they need not be in memory at once.
 *
 * <p>Each such batch starts with a marker, which names the first revision that is not published. The completing batch deletes the marker.
 * After a crash in between, {@link #discard} deletes the rows from that revision on, and the log's entries are applied again. The marker
 * is in the keyspace {@code cluster}, because earlier releases refuse to start with an unknown row there.
 *
 * <p>Apply lane.
 */
public final class SpilledRows {
    private static final int DISCARDED_ROWS_PER_BATCH = 10_000;
    private static final KeyRange MARKERS = new KeyRange(
            Bytes.wrap(new byte[] {EngineRows.UNFINISHED_REVISION}),
            Bytes.wrap(new byte[] {EngineRows.UNFINISHED_REVISION + 1}));

    private final StorageBackend backend;
    private @Nullable Bytes marker;
    private volatile long batches;

    public SpilledRows(StorageBackend backend) {
        this.backend = backend;
    }

    /** Moves all pending rows to the storage. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // one writer
    public void spill(PendingRows pending, long firstUnpublishedRevision) {
        marker = Bytes.wrap(ByteBuffer.allocate(1 + Long.BYTES)
                .put(EngineRows.UNFINISHED_REVISION)
                .putLong(firstUnpublishedRevision)
                .array());
        WriteBatch batch = new WriteBatch().put(EngineRows.CLUSTER, marker, Bytes.EMPTY);
        pending.drainInto(batch);
        backend.apply(batch);
        pending.clear();
        batches++;
    }

    /** Whether rows were spilled since the last {@link #drainInto}. */
    public boolean isUnfinished() {
        return marker != null;
    }

    /** Makes this batch the one that completes the spilled rows, if there are any. */
    public void drainInto(WriteBatch batch) {
        if (marker != null) {
            batch.delete(EngineRows.CLUSTER, marker);
            marker = null;
        }
    }

    /** The number of batches so far, which shows that a long revision makes progress. Any thread. */
    public long batches() {
        return batches;
    }

    /** Whether a batch comes from {@link #spill}. It has no lasting effect by itself, so it may precede earlier batches. */
    public static boolean isSpill(WriteBatch batch) {
        return batch.size() > 0
                && batch.keyspace(0).equals(EngineRows.CLUSTER)
                && batch.key(0).get(0) == EngineRows.UNFINISHED_REVISION
                && batch.value(0) != null;
    }

    /** Whether rows contain a part of a revision. Any thread. */
    public static boolean areIn(RowSource rows) {
        return firstUnfinishedRevision(rows) != Long.MAX_VALUE;
    }

    /** The revision from which {@link #discard} deletes the history, or {@link Long#MAX_VALUE}. Any thread. */
    public static long firstUnfinishedRevision(RowSource rows) {
        List<Bytes> markers = keys(rows.scan(EngineRows.CLUSTER, MARKERS, false, 1));
        return markers.isEmpty()
                ? Long.MAX_VALUE
                : markers.get(0).toByteBuffer().getLong(1);
    }

    /** Deletes what a crash has left of unfinished revisions. Another crash meanwhile leaves the markers. */
    public static void discard(StorageBackend storage) {
        List<Bytes> markers = keys(storage.scan(EngineRows.CLUSTER, MARKERS, false, Integer.MAX_VALUE));
        if (markers.isEmpty()) {
            return;
        }
        WriteBatch batch = new WriteBatch();
        Bytes from = RevisionBytes.of(firstUnfinishedRevision(storage), 0);
        List<Bytes> rows;
        do {
            rows = keys(storage.scan(EngineRows.KEYS, new KeyRange(from, null), false, DISCARDED_ROWS_PER_BATCH));
            for (Bytes row : rows) {
                batch.delete(EngineRows.KEYS, row);
                from = row;
            }
            if (rows.isEmpty()) {
                markers.forEach(key -> batch.delete(EngineRows.CLUSTER, key));
            }
            storage.apply(batch);
            batch.clear();
        } while (!rows.isEmpty());
    }

    private static List<Bytes> keys(RowCursor cursor) {
        try (cursor) {
            List<Bytes> keys = new ArrayList<>();
            while (cursor.next()) {
                keys.add(cursor.key());
            }
            return keys;
        }
    }
}
