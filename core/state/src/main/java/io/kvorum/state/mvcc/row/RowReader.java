package io.kvorum.state.mvcc.row;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.kvorum.api.answer.Rows;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.KeyRange;
import io.kvorum.spi.storage.RowCursor;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.state.cache.CacheMeters;
import io.kvorum.state.mvcc.index.FoundRevision;
import io.kvorum.state.mvcc.index.IndexLeaf;
import io.kvorum.state.mvcc.index.PairFields;
import io.kvorum.state.mvcc.index.PastPairs;
import io.kvorum.state.mvcc.index.Selection;
import io.kvorum.state.schema.EngineRows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Fetches the rows of a selection: from the cache, the rest from the storage in the order in which it lies there. Any
 * thread.
 */
public final class RowReader implements PairFields {
    /** Rows that follow one another are read by a scan from this number on. */
    private static final int SCAN_ROWS_MIN = 8;

    /** A scan may meet so many rows per row that is wanted. */
    private static final int SCAN_ROWS_PER_WANTED = 4;

    /**
     * A larger row is cached only if it was read alone. The large rows of a list would pass through the cache just long enough to be
     * promoted to the old generation, and cause full collections.
     */
    private static final int LISTED_ROW_BYTES_MAX = 2_048;

    /** A read without values fetches at most this many rows at once, to drop their values. */
    private static final int STRIPPED_ROWS_MAX = 64;

    private final StorageBackend backend;
    private final RowCaches caches;
    private final PastPairs pastPairs;
    private final CacheMeters cache;
    private LeaseFilter leases = (key, revision) -> true;

    /**
     * Makes a reader.
     *
     * @param cache counts each row once; an attempt to serve a selection from memory alone counts only if it succeeds
     */
    public RowReader(StorageBackend backend, RowCaches caches, PastPairs pastPairs, CacheMeters cache) {
        this.cache = cache;
        this.backend = backend;
        this.caches = caches;
        this.pastPairs = pastPairs;
    }

    public static ByteString view(Bytes bytes) {
        return UnsafeByteOperations.unsafeWrap(bytes.array(), bytes.offset(), bytes.length());
    }

    /**
     * The rows, or null if one of them is not in the cache.
     *
     * @param pending rows that are not in the storage yet; null for none
     */
    public List<ByteString> cached(Selection selection, PendingRows pending) {
        ByteString[] rows = new ByteString[selection.size()];
        for (int i = 0; i < rows.length; i++) {
            rows[i] = remembered(selection.modRevision(i), selection.subRevision(i), pending);
            if (rows[i] == null) {
                return null;
            }
        }
        cache.hits().add(rows.length);
        return List.of(rows);
    }

    private ByteString remembered(long main, int sub, PendingRows pending) {
        ByteString row = pending == null ? null : pending.get(main, sub);
        return row == null ? caches.get(main, sub) : row;
    }

    /** One row that is unlikely to be read again, and so is not added to the cache; null if it is gone. */
    public ByteString rowOnce(long main, int sub) {
        ByteString row = caches.get(main, sub);
        cache.count(row != null);
        Bytes stored = row == null ? backend.get(EngineRows.KEYS, RevisionBytes.of(main, sub)) : null;
        return stored == null ? row : view(stored);
    }

    /** From the index if possible, otherwise from the row; false if that is gone. */
    @Override
    public boolean complete(IndexLeaf leaf, int slot, FoundRevision found) {
        if (pastPairs.complete(leaf, slot, found)) {
            return true;
        }
        ByteString row = rowOnce(found.main, found.sub);
        if (row != null) {
            found.createRevision = Rows.createRevision(row);
            found.version = Rows.version(row);
        }
        return row != null;
    }

    /** One row, or null if it is gone. */
    public ByteString row(long main, int sub) {
        ByteString row = caches.get(main, sub);
        cache.count(row != null);
        if (row == null) {
            Bytes stored = backend.get(EngineRows.KEYS, RevisionBytes.of(main, sub));
            if (stored != null) {
                row = view(stored);
                caches.putFetched(main, sub, row);
            }
        }
        return row;
    }

    /**
     * The rows in the order of the selection, or null if one of them is gone.
     *
     * @param pending rows that are not in the storage yet; null for none
     * @param meter is told of each row
     */
    public List<ByteString> rows(Selection selection, PendingRows pending, RowMeter meter) {
        meter.expect(selection.size());
        ByteString[] rows = new ByteString[selection.size()];
        int[] missing = new int[rows.length];
        int missingCount = 0;
        for (int i = 0; i < rows.length; i++) {
            rows[i] = remembered(selection.modRevision(i), selection.subRevision(i), pending);
            if (rows[i] == null) {
                missing[missingCount++] = i;
            } else {
                meter.add(rows[i].size());
            }
        }
        cache.hits().add(rows.length - missingCount);
        if (missingCount == 1) {
            int index = missing[0];
            rows[index] = row(selection.modRevision(index), selection.subRevision(index));
            meter.add(rows[index] == null ? 0 : rows[index].size());
        } else if (missingCount > 1) {
            fetch(selection, rows, Arrays.copyOf(missing, missingCount), meter);
        }
        for (ByteString row : rows) {
            if (row == null) {
                return null;
            }
        }
        return List.of(rows);
    }

    private void fetch(Selection selection, ByteString[] rows, int[] missing, RowMeter meter) {
        cache.misses().add(missing.length);
        int[] ordered = inRevisionOrder(selection, missing);
        int start = 0;
        List<Bytes> scattered = new ArrayList<>();
        int[] scatteredIndexes = new int[ordered.length];
        while (start < ordered.length) {
            int end = start + 1;
            while (end < ordered.length && follows(selection, ordered[end - 1], ordered[end])) {
                end++;
            }
            boolean scanned = end - start >= SCAN_ROWS_MIN && scan(selection, rows, ordered, start, end, meter);
            for (int i = start; !scanned && i < end; i++) {
                int index = ordered[i];
                scatteredIndexes[scattered.size()] = index;
                scattered.add(RevisionBytes.of(selection.modRevision(index), selection.subRevision(index)));
            }
            start = end;
        }
        if (!scattered.isEmpty()) {
            fetchScattered(rows, scattered, scatteredIndexes, meter);
        }
        for (int index : ordered) {
            if (rows[index] != null && rows[index].size() <= LISTED_ROW_BYTES_MAX) {
                caches.putFetched(selection.modRevision(index), selection.subRevision(index), rows[index]);
            }
        }
    }

    private void fetchScattered(ByteString[] rows, List<Bytes> keys, int[] indexes, RowMeter meter) {
        int[] position = {0};
        backend.getAll(EngineRows.KEYS, keys, (key, value) -> {
            while (!keys.get(position[0]).equals(key)) {
                position[0]++;
            }
            rows[indexes[position[0]++]] = view(value);
            meter.add(value.length());
        });
    }

    /** Reads a run of rows that follow one another; false if too much lies between them. */
    private boolean scan(Selection selection, ByteString[] rows, int[] ordered, int start, int end, RowMeter meter) {
        Bytes from = key(selection, ordered[start]);
        int limit = SCAN_ROWS_PER_WANTED * (end - start);
        int at = start;
        try (RowCursor cursor = backend.scan(EngineRows.KEYS, new KeyRange(from, null), false, limit)) {
            while (at < end && cursor.next()) {
                Bytes found = cursor.key();
                long main = RevisionBytes.main(found);
                int sub = RevisionBytes.sub(found);
                while (at < end && compare(selection, ordered[at], main, sub) < 0) {
                    at++;
                }
                if (at < end && compare(selection, ordered[at], main, sub) == 0) {
                    rows[ordered[at++]] = view(cursor.value());
                    meter.add(cursor.value().length());
                }
            }
        }
        return at == end;
    }

    private static int[] inRevisionOrder(Selection selection, int[] indexes) {
        boolean sorted = true;
        for (int i = 1; sorted && i < indexes.length; i++) {
            int previous = indexes[i - 1];
            sorted = compare(selection, indexes[i], selection.modRevision(previous), selection.subRevision(previous))
                    > 0;
        }
        if (sorted) {
            return indexes;
        }
        Integer[] boxed = Arrays.stream(indexes).boxed().toArray(Integer[]::new);
        Arrays.sort(boxed, (a, b) -> compare(selection, a, selection.modRevision(b), selection.subRevision(b)));
        return Arrays.stream(boxed).mapToInt(Integer::intValue).toArray();
    }

    private static boolean follows(Selection selection, int previous, int next) {
        long gap = selection.modRevision(next) - selection.modRevision(previous);
        return gap <= 1;
    }

    private static int compare(Selection selection, int index, long main, int sub) {
        int order = Long.compare(selection.modRevision(index), main);
        return order == 0 ? Integer.compare(selection.subRevision(index), sub) : order;
    }

    private static Bytes key(Selection selection, int index) {
        return RevisionBytes.of(selection.modRevision(index), selection.subRevision(index));
    }

    /** Before the first read. Without a filter, any key may have a lease. */
    public void setLeaseFilter(LeaseFilter filter) {
        leases = filter;
    }

    /**
     * The pairs without value, or null if one is gone. Fetches only the rows that {@link PastPairs} cannot replace, and, if {@code withLease},
     * those of keys that may have a lease.
     */
    public List<ByteString> rowsWithoutValue(
            Selection selection, boolean withLease, PendingRows pending, RowMeter meter) {
        meter.expect(selection.size());
        ByteString[] rows = new ByteString[selection.size()];
        int[] missing = new int[Math.min(rows.length, STRIPPED_ROWS_MAX)];
        int missingCount = 0;
        int known = 0;
        FoundRevision found = new FoundRevision();
        for (int i = 0; i < rows.length; i++) {
            rows[i] = knownWithoutValue(selection, i, withLease, pending, found);
            if (rows[i] == null) {
                missing[missingCount++] = i;
            } else {
                known++;
                meter.add(rows[i].size());
            }
            if (missingCount == missing.length || (missingCount > 0 && i == rows.length - 1)) {
                if (!fetchWithoutValue(selection, rows, Arrays.copyOf(missing, missingCount), meter)) {
                    return null;
                }
                missingCount = 0;
            }
        }
        cache.hits().add(known);
        return List.of(rows);
    }

    /** Returns false if a row is gone. */
    private boolean fetchWithoutValue(Selection selection, ByteString[] rows, int[] missing, RowMeter meter) {
        fetch(selection, rows, missing, RowMeter.NONE);
        for (int index : missing) {
            if (rows[index] == null) {
                return false;
            }
            rows[index] = stripped(rows[index]);
            meter.add(rows[index].size());
        }
        return true;
    }

    /** The pairs without value, or null if one of them is neither in the index nor in the cache. */
    public List<ByteString> cachedWithoutValue(Selection selection, boolean withLease, PendingRows pending) {
        ByteString[] rows = new ByteString[selection.size()];
        FoundRevision found = new FoundRevision();
        for (int i = 0; i < rows.length; i++) {
            rows[i] = knownWithoutValue(selection, i, withLease, pending, found);
            if (rows[i] == null) {
                return null;
            }
        }
        cache.hits().add(rows.length);
        return List.of(rows);
    }

    /** A pair from the index, or else from the cache; null if it is in neither. */
    private ByteString knownWithoutValue(
            Selection selection, int index, boolean withLease, PendingRows pending, FoundRevision found) {
        IndexLeaf leaf = selection.leaf(index);
        int slot = selection.slot(index);
        if (leaf.find(slot, selection.modRevision(index), selection.subRevision(index) + 1, found)) {
            ByteString key = leaf.keyBytes(slot);
            // The filter does not know of leases that keys lost before this process restored its state.
            boolean needsRow = withLease
                    && ((found.version == 0 && !pastPairs.hasAppliedAllAfter(selection.revision()))
                            || leases.mayHaveLease(key, selection.revision()));
            if (!needsRow && pastPairs.complete(leaf, slot, found)) {
                return withoutValue(key, found.createRevision, found.main, found.version, 0);
            }
        }
        ByteString row = remembered(selection.modRevision(index), selection.subRevision(index), pending);
        return row == null ? null : stripped(row);
    }

    private static ByteString withoutValue(
            ByteString key, long createRevision, long modRevision, long version, long lease) {
        return UnsafeByteOperations.unsafeWrap(
                Rows.encode(key, createRevision, modRevision, version, ByteString.EMPTY, lease));
    }

    private static ByteString stripped(ByteString row) {
        return withoutValue(
                Rows.key(row), Rows.createRevision(row), Rows.modRevision(row), Rows.version(row), Rows.lease(row));
    }
}
