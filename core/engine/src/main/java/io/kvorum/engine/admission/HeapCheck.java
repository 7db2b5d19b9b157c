package io.kvorum.engine.admission;

import com.google.protobuf.MessageLite;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.v2pb.AuthChangeRequest;
import io.kvorum.engine.progress.StateMemory;
import io.kvorum.state.ReplicatedState;
import io.kvorum.state.access.Caller;
import io.kvorum.state.access.Rights;
import io.kvorum.state.command.Operation;
import io.kvorum.state.command.Operations;
import io.kvorum.state.mvcc.index.IndexMemory;
import io.kvorum.state.mvcc.key.KeyInterval;
import io.kvorum.state.mvcc.key.KeyIntervals;
import io.kvorum.state.txn.RequestRights;
import io.kvorum.state.txn.WriteCost;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Rejects requests that a member might not have the heap to apply. The decision precedes the log, because applying an entry must have the
 * same effect on members with different heaps. Any thread.
 */
public record HeapCheck(StateMemory memory, ReplicatedState state) {
    private static final Set<Operation<?, ?>> GROWING = Set.of(
            Operations.PUT,
            Operations.LEASE_GRANT,
            Operations.USER_ADD,
            Operations.USER_GRANT_ROLE,
            Operations.ROLE_ADD,
            Operations.ROLE_GRANT_PERMISSION);

    /** A deletion may use the limit divided by this, however large the state is. */
    private static final int SMALL_DELETIONS = 16;

    /** Throws a {@link KvorumException} if the request must not be proposed. */
    void check(RequestContext context, Caller caller, Operation<?, ?> operation, MessageLite request) {
        if (memory.isFull() && grows(operation, request)) {
            // An earlier attempt with the same ID may have been applied.
            throw context.retryId().isPresent()
                    ? KvorumException.withText(StatusCode.UNAVAILABLE, memory.describeFull(), Retry.UNKNOWN_OUTCOME)
                    : KvorumException.withText(StatusCode.RESOURCE_EXHAUSTED, memory.describeFull(), Retry.NEVER);
        }
        if (request instanceof DeleteRangeRequest deletion
                && !deletion.getRangeEnd().isEmpty()) {
            checkDeletions(caller, List.of(deletion));
        } else if (request instanceof TxnRequest txn) {
            List<DeleteRangeRequest> deletions = new ArrayList<>(0);
            addRangeDeletions(txn, deletions);
            if (!deletions.isEmpty()) {
                checkDeletions(caller, deletions);
            }
        }
    }

    private static boolean grows(Operation<?, ?> operation, MessageLite request) {
        return GROWING.contains(operation)
                || (request instanceof TxnRequest txn && WriteCost.of(txn) > 0)
                || (request instanceof AuthChangeRequest change && (change.hasPutUser() || change.hasPutRole()));
    }

    private static void addRangeDeletions(TxnRequest txn, List<DeleteRangeRequest> deletions) {
        for (List<RequestOp> branch : List.of(txn.getSuccessList(), txn.getFailureList())) {
            for (RequestOp operation : branch) {
                if (operation.hasRequestTxn()) {
                    addRangeDeletions(operation.getRequestTxn(), deletions);
                } else if (!operation.getRequestDeleteRange().getRangeEnd().isEmpty()) {
                    deletions.add(operation.getRequestDeleteRange());
                }
            }
        }
    }

    private void checkDeletions(Caller caller, List<DeleteRangeRequest> requests) {
        // Deletions add history until the next compaction, so their allowance shrinks as the state exceeds its limit.
        long limit = memory.limit().bytes();
        long allowance = Math.max(limit / SMALL_DELETIONS, limit - Math.max(0, memory.bytes() - limit));
        IndexMemory.Deletion deletion = new IndexMemory.Deletion(state.keys().memory(), allowance);
        KeyIntervals seen = new KeyIntervals();
        for (DeleteRangeRequest request : requests) {
            seen.add(KeyInterval.of(request.getKey(), request.getRangeEnd())).forEach(deletion::add);
        }
        if (!deletion.fits()) {
            // Only a caller with access to the keys may learn how many there are.
            Rights rights = state.users().published().rightsOf(caller);
            requests.forEach(request -> RequestRights.require(request, rights));
            throw KvorumException.withText(
                    StatusCode.RESOURCE_EXHAUSTED,
                    "the deletion needs more memory than member "
                            + memory.limit().member() + " allows (--state-memory-bytes); delete ranges of fewer than "
                            + Math.max(2, deletion.keys())
                            + " keys and compact in between, or restart that member with a larger heap",
                    Retry.NEVER);
        }
    }
}
