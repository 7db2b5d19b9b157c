package io.kvorum.state.mvcc.index;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the first {@code limit} items of a stable sort, in memory proportional to the limit. It collects about twice as many, sorts them
 * and drops the second half. Unlike a heap, that keeps ties in order, and takes linear time for input that is already sorted. One thread.
 */
final class TopItems<T> {
    private static final int SURPLUS_MIN = 16;

    private final Comparator<? super T> order;
    private final long limit;
    private final List<T> items = new ArrayList<>();
    private @Nullable T cutoff;

    /**
     * Creates an empty collection.
     *
     * @param limit at least 1
     */
    TopItems(Comparator<? super T> order, long limit) {
        this.order = order;
        this.limit = limit;
    }

    void add(T item) {
        items.add(item);
        if (items.size() - limit >= Math.max(limit, SURPLUS_MIN)) {
            trim();
        }
    }

    /** A further item can only be kept if it sorts before this one; null if any item can. */
    @Nullable
    T cutoff() {
        return cutoff;
    }

    /** The number of items in memory. */
    int held() {
        return items.size();
    }

    List<T> sorted() {
        trim();
        return items;
    }

    private void trim() {
        items.sort(order);
        while (items.size() > limit) {
            items.remove(items.size() - 1);
            cutoff = items.get(items.size() - 1);
        }
    }
}
