package io.kvorum.state.mvcc.index;

import io.kvorum.state.mvcc.key.KeyInterval;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Selects the pages of a list, which is a range that a client reads in several requests. Each response counts all
 * remaining keys (R29), so reading all pages would take quadratic time. The count at a revision never changes, so it is
 * derived from that of an earlier page by subtracting the keys in between. The pages in between may have been served by
 * other members. Any thread.
 */
public final class PagedSelections {
    /** Lists in progress that are remembered; the least recently continued one is dropped. */
    private static final int LISTS_MAX = 64;

    /** Counting fewer keys is too quick to be worth an entry. */
    private static final int KEYS_MIN = 2_048;

    private static final int KEY_BYTES_MAX = 4_096;

    private record Count(KeyInterval interval, long revision, long epoch, long keys) {
        boolean isEarlierPageOf(KeyInterval page, long pageRevision, long pageEpoch) {
            return revision == pageRevision
                    && epoch == pageEpoch
                    && Arrays.equals(interval.to(), page.to())
                    && interval.covers(page);
        }
    }

    private final KeyIndex index;
    private final ArrayDeque<Count> counts = new ArrayDeque<>();

    public PagedSelections(KeyIndex index) {
        this.index = index;
    }

    /**
     * Selects in ascending order at a published revision. The caller must check afterwards that the revision is still readable; if it
     * is not, it never will be again, so a wrong count that was remembered is never returned to a client.
     *
     * @param epoch the reader's epoch, which changes when a snapshot replaces the rows
     */
    public Selection select(KeyInterval page, long revision, long limit, long epoch, LongConsumer meter) {
        Count earlier = takeNearest(page, revision, epoch);
        Selection selection;
        if (earlier == null) {
            selection = new Selection(revision, limit, Integer.MAX_VALUE).meteredBy(meter);
            index.ascend(page.from(), page.to(), selection::ascending);
        } else {
            selection = continueAfter(earlier, page, limit, meter);
        }
        int keyBytes = page.from().length + (page.to() == null ? 0 : page.to().length);
        if (selection.count() - selection.size() >= KEYS_MIN && keyBytes <= KEY_BYTES_MAX) {
            remember(new Count(page, revision, epoch, selection.count()));
        }
        return selection;
    }

    private Selection continueAfter(Count earlier, KeyInterval page, long limit, LongConsumer meter) {
        Selection skipped = new Selection(earlier.revision, 0, Integer.MAX_VALUE);
        index.ascend(earlier.interval.from(), page.from(), skipped::ascending);
        Selection selection = new Selection(earlier.revision, limit, Integer.MAX_VALUE).meteredBy(meter);
        index.ascend(page.from(), page.to(), selection::first);
        selection.deriveCount(earlier.keys, skipped);
        return selection;
    }

    private synchronized @Nullable Count takeNearest(KeyInterval page, long revision, long epoch) {
        Count nearest = null;
        for (Count count : counts) {
            if (count.isEarlierPageOf(page, revision, epoch) && (nearest == null || count.keys < nearest.keys)) {
                nearest = count;
            }
        }
        counts.remove(nearest);
        return nearest;
    }

    private synchronized void remember(Count count) {
        if (counts.size() == LISTS_MAX) {
            counts.removeFirst();
        }
        counts.addLast(count);
    }
}
