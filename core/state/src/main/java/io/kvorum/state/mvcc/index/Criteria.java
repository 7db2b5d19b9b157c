package io.kvorum.state.mvcc.index;

/**
 * Which pairs of an interval a read selects, and in which order. Pairs that are equal in the order are in ascending order of key (R26).
 *
 * @param modRevisions the allowed mod revisions
 * @param createRevisions the allowed create revisions
 * @param candidatesMax only this many matching pairs, the first in key order, are sorted (R24)
 */
public record Criteria(
        Order order, boolean descending, Bounds modRevisions, Bounds createRevisions, long candidatesMax) {
    private static final Criteria ASCENDING = new Criteria(Order.KEY, false, Bounds.ANY, Bounds.ANY, Long.MAX_VALUE);
    private static final Criteria DESCENDING = new Criteria(Order.KEY, true, Bounds.ANY, Bounds.ANY, Long.MAX_VALUE);

    /** The fields by which the index can sort. */
    public enum Order {
        KEY,
        MOD_REVISION,
        CREATE_REVISION,
        VERSION
    }

    /** Both bounds are inclusive. */
    public record Bounds(long lowest, long highest) {
        public static final Bounds ANY = new Bounds(Long.MIN_VALUE, Long.MAX_VALUE);

        /** The bounds of a request, in which 0 disables a bound (R32). */
        public static Bounds of(long min, long max) {
            return new Bounds(min == 0 ? Long.MIN_VALUE : min, max == 0 ? Long.MAX_VALUE : max);
        }

        boolean contains(long revision) {
            return revision >= lowest && revision <= highest;
        }

        boolean isAny() {
            return lowest == Long.MIN_VALUE && highest == Long.MAX_VALUE;
        }
    }

    /** All pairs, in the order of their keys. */
    public static Criteria byKey(boolean descending) {
        return descending ? DESCENDING : ASCENDING;
    }

    /** Whether these criteria select all pairs in the order of their keys. */
    public boolean isByKeyOnly() {
        return order == Order.KEY && modRevisions.isAny() && createRevisions.isAny() && candidatesMax == Long.MAX_VALUE;
    }

    boolean needsCreateRevisionOrVersion() {
        return order == Order.CREATE_REVISION || order == Order.VERSION || !createRevisions.isAny();
    }
}
