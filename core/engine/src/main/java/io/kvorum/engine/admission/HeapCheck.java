package io.kvorum.engine.admission;

import com.google.protobuf.MessageLite;
import io.kvorum.api.RequestContext;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.v2pb.AuthChangeRequest;
import io.kvorum.engine.progress.StateMemory;
import io.kvorum.state.command.Operation;
import io.kvorum.state.command.Operations;
import io.kvorum.state.lease.LeaseMemory;
import io.kvorum.state.mvcc.index.IndexMemory;
import java.util.List;
import java.util.Set;

/**
 * Rejects requests that would add to a state that has reached its memory limit. The decision precedes the log, because applying an entry
 * must have the same effect on members with different heaps. Any thread.
 */
public record HeapCheck(StateMemory memory) {
    private static final Set<Operation<?, ?>> GROWING_USERS = Set.of(
            Operations.USER_ADD, Operations.USER_GRANT_ROLE, Operations.ROLE_ADD, Operations.ROLE_GRANT_PERMISSION);

    /**
     * Counts a request's growth as state until it is {@linkplain #release released}.
     *
     * @return the counted bytes
     * @throws KvorumException if the request must not be proposed
     */
    long admit(RequestContext context, Operation<?, ?> operation, MessageLite request) {
        long bytes = growth(operation, request);
        if (bytes == 0) {
            return 0;
        }
        if (memory.isFull()) {
            // An earlier attempt with the same ID may have been applied.
            throw context.retryId().isPresent()
                    ? KvorumException.withText(StatusCode.UNAVAILABLE, memory.describeFull(), Retry.UNKNOWN_OUTCOME)
                    : KvorumException.withText(StatusCode.RESOURCE_EXHAUSTED, memory.describeFull(), Retry.NEVER);
        }
        if (!memory.tryAdmit(bytes)) {
            throw new KvorumException(ErrorCode.TOO_MANY_REQUESTS);
        }
        return bytes;
    }

    /** The request has been applied, or has failed. */
    void release(long bytes) {
        memory.release(bytes);
    }

    private static long growth(Operation<?, ?> operation, MessageLite request) {
        if (request instanceof PutRequest put) {
            return growth(put);
        }
        if (request instanceof TxnRequest txn) {
            return growth(txn);
        }
        if (operation.equals(Operations.LEASE_GRANT)) {
            return LeaseMemory.LEASE_BYTES;
        }
        boolean addsToUsers = GROWING_USERS.contains(operation)
                || (request instanceof AuthChangeRequest change && (change.hasPutUser() || change.hasPutRole()));
        return addsToUsers ? StateMemory.bytesOf(request) : 0;
    }

    private static long growth(PutRequest put) {
        return IndexMemory.PUT_BYTES
                + put.getKey().size()
                + (put.getLease() == 0 ? 0 : LeaseMemory.bytesOf(put.getKey()));
    }

    private static long growth(TxnRequest txn) {
        return Math.max(growth(txn.getSuccessList()), growth(txn.getFailureList()));
    }

    private static long growth(List<RequestOp> branch) {
        long bytes = 0;
        for (RequestOp operation : branch) {
            if (operation.hasRequestPut()) {
                bytes += growth(operation.getRequestPut());
            } else if (operation.hasRequestTxn()) {
                bytes += growth(operation.getRequestTxn());
            }
        }
        return bytes;
    }
}
