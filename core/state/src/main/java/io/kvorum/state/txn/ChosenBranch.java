package io.kvorum.state.txn;

import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.state.mvcc.ReadView;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

/**
 * Which operations of a transaction run: decided for all levels before any of them runs (R72).
 *
 * @param succeeded whether the guards held
 * @param operations those of the branch
 * @param nested the choices of the nested transactions among the operations, in their order
 * @param guardsSeen how many guards were evaluated for that, on all levels
 */
record ChosenBranch(boolean succeeded, List<RequestOp> operations, List<ChosenBranch> nested, int guardsSeen) {
    /** Evaluates the guards. May block for the disk. */
    static ChosenBranch of(ReadView view, TxnRequest request) {
        int holding = Guards.holding(view, request.getCompareList());
        boolean succeeded = holding == request.getCompareCount();
        int guardsSeen = succeeded ? holding : holding + 1;
        List<RequestOp> operations = succeeded ? request.getSuccessList() : request.getFailureList();
        List<ChosenBranch> nested = List.of();
        for (int i = 0; i < operations.size(); i++) {
            if (operations.get(i).hasRequestTxn()) {
                nested = nested.isEmpty() ? new ArrayList<>() : nested;
                ChosenBranch inner = of(view, operations.get(i).getRequestTxn());
                guardsSeen += inner.guardsSeen;
                nested.add(inner);
            }
        }
        return new ChosenBranch(succeeded, operations, nested, guardsSeen);
    }

    /** How many of the operations are reads, on all levels. */
    int ranges() {
        int ranges = 0;
        for (RequestOp operation : operations) {
            ranges += operation.hasRequestRange() ? 1 : 0;
        }
        for (ChosenBranch inner : nested) {
            ranges += inner.ranges();
        }
        return ranges;
    }

    /** Whether the guards held, level by level in the order in which the transactions stand. */
    BitSet choices() {
        BitSet choices = new BitSet();
        collect(choices, 0);
        return choices;
    }

    private int collect(BitSet choices, int index) {
        choices.set(index, succeeded);
        int next = index + 1;
        for (ChosenBranch one : nested) {
            next = one.collect(choices, next);
        }
        return next;
    }

    /** The branch that {@link #choices} tells of. */
    static ChosenBranch recall(TxnRequest request, BitSet choices) {
        return recall(request, choices, new int[1]);
    }

    private static ChosenBranch recall(TxnRequest request, BitSet choices, int[] next) {
        boolean succeeded = choices.get(next[0]++);
        List<RequestOp> operations = succeeded ? request.getSuccessList() : request.getFailureList();
        List<ChosenBranch> nested = new ArrayList<>();
        for (RequestOp operation : operations) {
            if (operation.hasRequestTxn()) {
                nested.add(recall(operation.getRequestTxn(), choices, next));
            }
        }
        return new ChosenBranch(succeeded, operations, nested, 0);
    }
}
