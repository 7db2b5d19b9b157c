package io.kvorum.state.mvcc;

import com.google.protobuf.ByteString;
import io.kvorum.state.mvcc.index.Criteria;
import io.kvorum.state.mvcc.index.Selection;
import io.kvorum.state.mvcc.key.KeyInterval;
import java.util.List;
import java.util.function.Consumer;

/**
 * Where reads find pairs: the key space as somebody sees it.
 *
 * <p>A read goes in two steps: {@link #select} finds the pairs in the key index without touching the disk, {@link #rows}
 * fetches them. Errors are {@link io.kvorum.api.error.KvorumException}: FUTURE_REVISION, COMPACTED (R33). A source that must
 * not block returns null where it gives up, see {@link MvccStore#cachedPairs}.
 */
public interface PairSource {
    /** The newest revision in sight, which is what a header shows (R20a). */
    long revision();

    /** Reads below this revision fail; -1 if the store was never compacted. */
    long compactRevision();

    /**
     * Whether all rows were replaced since this view was made, so that a read that failed with COMPACTED only has to start
     * over.
     */
    boolean isReplaced();

    /**
     * Finds the pairs of an interval that match. May block for the disk, but only to filter or sort keys that have been deleted
     * since the revision: see {@link io.kvorum.state.mvcc.index.PastPairs}.
     *
     * @param revision as of which revision; 0 or less for the newest (R33)
     * @param limit pairs at most; counting goes on beyond it (R29). May be 0 only if the criteria are by key only
     */
    Selection select(KeyInterval interval, long revision, Criteria criteria, long limit);

    /** The same for all pairs, in the order of their keys. Does not block. */
    default Selection select(KeyInterval interval, long revision, boolean descending, long limit) {
        return select(interval, revision, Criteria.byKey(descending), limit);
    }

    /** Tells the meter, if there is one, that the reader has dropped one of its {@link #rows}. */
    default void release(ByteString row) {}

    /** The pairs in wire form, in the order of the selection. May block for the disk. */
    List<ByteString> rows(Selection selection);

    /**
     * Passes the {@link #rows} to the action in any order, without collecting them. May block for the disk.
     *
     * @return false if this source gave up
     */
    default boolean forEachRow(Selection selection, Consumer<ByteString> action) {
        List<ByteString> rows = rows(selection);
        if (rows != null) {
            rows.forEach(action);
        }
        return rows != null;
    }

    /** The pairs in wire form without value (R31), from the index where it knows enough. May block for the disk. */
    List<ByteString> rowsWithoutValue(Selection selection);
}
