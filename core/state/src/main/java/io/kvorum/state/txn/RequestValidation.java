package io.kvorum.state.txn;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.AlarmRequest;
import io.kvorum.api.etcdserverpb.AlarmType;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest.SortOrder;
import io.kvorum.api.etcdserverpb.RangeRequest.SortTarget;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import java.util.List;

/**
 * Checks of requests that need no state. Pure; any thread. Each throws {@link KvorumException}.
 *
 * <p>Writes are checked when they are proposed and again when they are applied, which is why these rules are a part of what
 * the log means: members of two releases must come to the same.
 */
public final class RequestValidation {
    /** Messages inside one another that protobuf parses: members must be able to read what one of them was given. */
    private static final int MESSAGE_DEPTH_MAX = 100;

    /** An operation is a message, and so is its content. */
    private static final int MESSAGES_PER_LEVEL = 2;

    private RequestValidation() {}

    /** R21-R23. */
    public static void check(RangeRequest request) {
        requireKey(request.getKey());
        if (request.getSortOrder() == SortOrder.UNRECOGNIZED || request.getSortTarget() == SortTarget.UNRECOGNIZED) {
            throw new KvorumException(ErrorCode.INVALID_SORT_OPTION);
        }
    }

    /** R21-R23 and R40. */
    public static void checkStream(RangeRequest request) {
        check(request);
        boolean keyOrder = request.getSortOrder() == SortOrder.NONE
                || request.getSortOrder() == SortOrder.ASCEND && request.getSortTarget() == SortTarget.KEY;
        if (!keyOrder) {
            throw unimplemented("RangeStream does not support custom sort orders");
        }
        if (request.getMinModRevision() != 0
                || request.getMaxModRevision() != 0
                || request.getMinCreateRevision() != 0
                || request.getMaxCreateRevision() != 0) {
            throw unimplemented("RangeStream does not support revision filters");
        }
    }

    /** R50, without the space check. */
    public static void check(PutRequest request) {
        requireKey(request.getKey());
        if (request.getIgnoreValue() && !request.getValue().isEmpty()) {
            throw new KvorumException(ErrorCode.VALUE_PROVIDED);
        }
        if (request.getIgnoreLease() && request.getLease() != 0) {
            throw new KvorumException(ErrorCode.LEASE_PROVIDED);
        }
    }

    /** R56. */
    public static void check(DeleteRangeRequest request) {
        requireKey(request.getKey());
    }

    /** Whether the request names something to do, and a kind of alarm that can be raised. */
    public static void check(AlarmRequest request) {
        if (request.getAction() == AlarmRequest.AlarmAction.UNRECOGNIZED) {
            throw new KvorumException(ErrorCode.UNKNOWN_METHOD);
        }
        if (request.getAction() == AlarmRequest.AlarmAction.ACTIVATE && request.getAlarm() == AlarmType.UNRECOGNIZED) {
            throw KvorumException.withText(
                    StatusCode.INVALID_ARGUMENT,
                    "etcdserver: unknown alarm type " + request.getAlarmValue(),
                    Retry.NEVER);
        }
    }

    /**
     * R78-R82.
     *
     * @param operationsMax {@code max-txn-ops}; also for the guards of all levels together that look at rows or at many
     *     keys, as every member has to do that before it can go on
     */
    public static void check(TxnRequest request, int operationsMax) {
        checkOperations(request, operationsMax, 0);
        if (readingGuards(request) > operationsMax) {
            throw new KvorumException(ErrorCode.TOO_MANY_OPERATIONS);
        }
        DuplicateKeys.check(request.getSuccessList());
        DuplicateKeys.check(request.getFailureList());
    }

    private static int readingGuards(TxnRequest request) {
        int reading = 0;
        for (Compare guard : request.getCompareList()) {
            if (Guards.isReading(guard)) {
                reading++;
            }
        }
        return reading + readingGuards(request.getSuccessList()) + readingGuards(request.getFailureList());
    }

    private static int readingGuards(List<RequestOp> operations) {
        int reading = 0;
        for (int i = 0; i < operations.size(); i++) {
            if (operations.get(i).hasRequestTxn()) {
                reading += readingGuards(operations.get(i).getRequestTxn());
            }
        }
        return reading;
    }

    /** @param depth messages around this one */
    private static void checkOperations(TxnRequest request, int operationsMax, int depth) {
        int operations =
                Math.max(request.getCompareCount(), Math.max(request.getSuccessCount(), request.getFailureCount()));
        if (operations > operationsMax || operations > 0 && depth + MESSAGES_PER_LEVEL > MESSAGE_DEPTH_MAX) {
            throw new KvorumException(ErrorCode.TOO_MANY_OPERATIONS);
        }
        List<Compare> guards = request.getCompareList();
        for (int i = 0; i < guards.size(); i++) {
            requireKey(guards.get(i).getKey());
        }
        checkBranch(request.getSuccessList(), operationsMax - operations, depth);
        checkBranch(request.getFailureList(), operationsMax - operations, depth);
    }

    private static void checkBranch(List<RequestOp> operations, int nestedMax, int depth) {
        for (int i = 0; i < operations.size(); i++) {
            RequestOp operation = operations.get(i);
            switch (operation.getRequestCase()) {
                case REQUEST_RANGE -> check(operation.getRequestRange());
                case REQUEST_PUT -> check(operation.getRequestPut());
                case REQUEST_DELETE_RANGE -> check(operation.getRequestDeleteRange());
                case REQUEST_TXN -> checkOperations(operation.getRequestTxn(), nestedMax, depth + MESSAGES_PER_LEVEL);
                default -> throw new KvorumException(ErrorCode.KEY_NOT_FOUND);
            }
        }
    }

    private static void requireKey(ByteString key) {
        if (key.isEmpty()) {
            throw new KvorumException(ErrorCode.EMPTY_KEY);
        }
    }

    private static KvorumException unimplemented(String text) {
        return KvorumException.withText(StatusCode.UNIMPLEMENTED, text, Retry.NEVER);
    }
}
