package io.kvorum.state.txn;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Rows;
import io.kvorum.state.mvcc.PairSource;
import io.kvorum.state.mvcc.index.Selection;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/** Sorts by value, which needs every row. With a limit, it holds only that many rows, and the one that it is reading. */
final class ValueSort {
    private ValueSort() {}

    /** Returns the first rows in this order, or null if the view gave up. Rows with equal values are ordered by key. */
    static @Nullable List<ByteString> first(
            PairSource view, Selection candidates, Comparator<ByteString> byValue, long limit) {
        Comparator<ByteString> order = byValue.thenComparing(Rows::key, ByteString.unsignedLexicographicalComparator());
        if (candidates.size() <= limit) {
            // Reading them together tells the meter early how large the response is.
            List<ByteString> rows = view.rows(candidates);
            return rows == null ? null : rows.stream().sorted(byValue).toList();
        }
        PriorityQueue<ByteString> best = new PriorityQueue<>(order.reversed());
        boolean complete = view.forEachRow(candidates, row -> {
            best.add(row);
            if (best.size() > limit) {
                view.release(best.remove());
            }
        });
        return complete ? best.stream().sorted(order).toList() : null;
    }
}
