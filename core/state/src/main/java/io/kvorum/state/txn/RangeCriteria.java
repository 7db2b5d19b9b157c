package io.kvorum.state.txn;

import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest.SortOrder;
import io.kvorum.api.etcdserverpb.RangeRequest.SortTarget;
import io.kvorum.state.mvcc.index.Criteria;
import io.kvorum.state.mvcc.index.Criteria.Bounds;
import io.kvorum.state.mvcc.index.Criteria.Order;

/** Translates the filters and the sort options of a range request (R24, R25, R32). */
final class RangeCriteria {
    private RangeCriteria() {}

    /** The index has no values, so for a sort by value the result selects the candidates, in ascending order of key. */
    static Criteria of(RangeRequest request, long limit) {
        SortTarget target = request.getSortTarget();
        boolean descending = request.getSortOrder() == SortOrder.DESCEND && target != SortTarget.VALUE;
        boolean filtered = request.getMinModRevision() != 0
                || request.getMaxModRevision() != 0
                || request.getMinCreateRevision() != 0
                || request.getMaxCreateRevision() != 0;
        if (target == SortTarget.KEY && !filtered) {
            return Criteria.byKey(descending);
        }
        boolean limitedBeforeSorting = !filtered && request.getSortOrder() == SortOrder.NONE && limit < Long.MAX_VALUE;
        return new Criteria(
                order(target),
                descending,
                Bounds.of(request.getMinModRevision(), request.getMaxModRevision()),
                Bounds.of(request.getMinCreateRevision(), request.getMaxCreateRevision()),
                limitedBeforeSorting ? limit + 1 : Long.MAX_VALUE);
    }

    private static Order order(SortTarget target) {
        return switch (target) {
            case KEY, VALUE -> Order.KEY;
            case MOD -> Order.MOD_REVISION;
            case CREATE -> Order.CREATE_REVISION;
            case VERSION -> Order.VERSION;
            case UNRECOGNIZED -> throw new IllegalStateException("unchecked sort target");
        };
    }
}
