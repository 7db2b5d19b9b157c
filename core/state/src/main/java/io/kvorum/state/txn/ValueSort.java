package io.kvorum.state.txn;

import com.google.protobuf.ByteString;
import io.kvorum.state.mvcc.PairSource;
import io.kvorum.state.mvcc.index.Selection;
import io.kvorum.state.mvcc.index.TopItems;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Sorts by value, which needs every row. With a limit, it reads them in batches and keeps only the best. */
final class ValueSort {
    private static final int BATCH_ROWS_MIN = 256;

    private ValueSort() {}

    /** Returns the first rows in this order, or null if the view gave up. */
    static @Nullable List<ByteString> first(
            PairSource view, Selection candidates, Comparator<ByteString> order, long limit) {
        TopItems<ByteString> best = new TopItems<>(order, limit, view::release);
        int from = 0;
        while (from < candidates.size()) {
            int to = from + (int) Math.min(candidates.size() - from, Math.max(limit, BATCH_ROWS_MIN));
            List<ByteString> rows = view.rows(candidates.slice(from, to));
            if (rows == null) {
                return null;
            }
            rows.forEach(best::add);
            from = to;
        }
        return best.sorted();
    }
}
