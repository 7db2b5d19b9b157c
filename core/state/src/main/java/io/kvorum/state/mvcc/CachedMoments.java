package io.kvorum.state.mvcc;

import com.google.protobuf.ByteString;
import io.kvorum.state.mvcc.index.Criteria;
import io.kvorum.state.mvcc.index.Selection;
import io.kvorum.state.mvcc.key.KeyInterval;
import io.kvorum.state.mvcc.row.RowMeter;
import java.util.List;

/**
 * The moments of the command that was executed last, as far as a few cached rows show them: all its reads together get what
 * one gets from {@link CachedPairs}, so that no command keeps the lane busy with reading. Apply lane.
 */
final class CachedMoments implements Moments {
    private final MvccStore store;
    private final long newRevision;
    private int rowsLeft;
    private int leavesLeft = CachedPairs.LEAVES_MAX;

    CachedMoments(MvccStore store, long newRevision, int rowsMax) {
        this.store = store;
        this.newRevision = newRevision;
        this.rowsLeft = rowsMax;
    }

    @Override
    public PairSource after(int changes) {
        return new Moment(newRevision, changes, store.writerCompactRevision()) {
            @Override
            public boolean isReplaced() {
                // The lane itself replaces rows, between commands.
                return false;
            }

            @Override
            Selection select(KeyInterval interval, long at, int changesSeen, Criteria criteria, long limit) {
                return spend(store.select(
                        interval,
                        at,
                        changesSeen,
                        criteria,
                        Math.min(limit, rowsLeft + 1L),
                        leavesLeft,
                        RowMeter.NONE));
            }

            @Override
            public List<ByteString> rows(Selection selection) {
                return store.rowReader().cached(selection, store.pending());
            }

            @Override
            public List<ByteString> rowsWithoutValue(Selection selection) {
                return store.rowReader().cachedWithoutValue(selection, store.pending());
            }
        };
    }

    private Selection spend(Selection selection) {
        if (selection == null || selection.size() > rowsLeft || selection.leavesSeen() > leavesLeft) {
            return null;
        }
        rowsLeft -= selection.size();
        leavesLeft -= selection.leavesSeen();
        return selection;
    }
}
