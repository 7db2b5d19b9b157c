package io.kvorum.state.mvcc.row;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.kvorum.api.answer.Rows;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.storage.StorageBackend;
import io.kvorum.state.cache.CacheMeters;
import io.kvorum.state.mvcc.index.FoundRevision;
import io.kvorum.state.mvcc.index.IndexLeaf;
import io.kvorum.state.mvcc.index.PairFields;
import io.kvorum.state.mvcc.index.PastPairs;
import io.kvorum.state.mvcc.index.Selection;
import io.kvorum.state.schema.EngineRows;
import java.util.Arrays;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;

/**
 * Fetches the rows of a selection: from the cache, the rest from the storage in the order in which it lies there. Any
 * thread.
 */
public final class RowReader implements PairFields {
    private final StorageBackend backend;
    private final RowCaches caches;
    private final RowFetcher fetcher;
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
        this.fetcher = new RowFetcher(backend, caches, cache);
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

    /** The caller closes it. */
    public AscendingRows ascending() {
        return new AscendingRows(backend);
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
            fetcher.fetch(selection, Arrays.copyOf(missing, missingCount), (row, index) -> {
                rows[index] = row;
                meter.add(row.size());
            });
        }
        for (ByteString row : rows) {
            if (row == null) {
                return null;
            }
        }
        return List.of(rows);
    }

    /** Before the first read. Without a filter, any key may have a lease. */
    public void setLeaseFilter(LeaseFilter filter) {
        leases = filter;
    }

    /**
     * The pairs without value, or null if one is gone. Fetches only the rows that {@link PastPairs} cannot replace, and
     * those of keys that may have a lease.
     */
    public List<ByteString> rowsWithoutValue(Selection selection, PendingRows pending, RowMeter meter) {
        meter.expect(selection.size());
        ByteString[] rows = new ByteString[selection.size()];
        boolean complete = visitWithoutValue(selection, true, pending, (row, index) -> {
            rows[index] = row;
            meter.add(row.size());
        });
        return complete ? List.of(rows) : null;
    }

    /** @param withLease false if the lease may be left out, which saves reading the rows of keys that have one */
    private boolean visitWithoutValue(
            Selection selection, boolean withLease, PendingRows pending, ObjIntConsumer<ByteString> visitor) {
        FoundRevision found = new FoundRevision();
        return fetcher.visit(
                selection,
                index -> knownWithoutValue(selection, index, withLease, pending, found),
                RowReader::stripped,
                visitor);
    }

    /** Passes each published row to the meter and then to the action, in any order. Null if one is missing. */
    public Boolean forEach(Selection selection, RowMeter meter, Consumer<ByteString> action) {
        return allMatch(selection, true, null, row -> {
            meter.expect(1);
            meter.add(row.size());
            action.accept(row);
            return true;
        });
    }

    /** See {@link io.kvorum.state.mvcc.ReadView#allMatch}. Returns null if a row is gone. */
    public Boolean allMatch(Selection selection, boolean wholeRows, PendingRows pending, Predicate<ByteString> test) {
        boolean[] matches = {true};
        ObjIntConsumer<ByteString> visitor = (row, index) -> matches[0] &= test.test(row);
        boolean complete = wholeRows
                ? fetcher.visit(
                        selection,
                        index -> remembered(selection.modRevision(index), selection.subRevision(index), pending),
                        row -> row,
                        visitor)
                : visitWithoutValue(selection, false, pending, visitor);
        return complete ? matches[0] : null;
    }

    /** The pairs without value, or null if one of them is neither in the index nor in the cache. */
    public List<ByteString> cachedWithoutValue(Selection selection, PendingRows pending) {
        ByteString[] rows = new ByteString[selection.size()];
        FoundRevision found = new FoundRevision();
        for (int i = 0; i < rows.length; i++) {
            rows[i] = knownWithoutValue(selection, i, true, pending, found);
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
