package io.kvorum.engine.admission;

import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import java.util.List;

/**
 * Refuses a comparison with an unknown result or target, which could make a guarded write unconditional (R77). Stored logs may
 * contain such comparisons, so this check must not run when an entry is applied.
 */
public final class ComparisonCheck {
    private ComparisonCheck() {}

    /** Throws {@link KvorumException}. The depth of the request must have been checked. Any thread. */
    public static void check(TxnRequest request) {
        for (Compare guard : request.getCompareList()) {
            if (guard.getResult() == Compare.CompareResult.UNRECOGNIZED) {
                throw unknown("result", guard.getResultValue());
            }
            if (guard.getTarget() == Compare.CompareTarget.UNRECOGNIZED) {
                throw unknown("target", guard.getTargetValue());
            }
        }
        checkNested(request.getSuccessList());
        checkNested(request.getFailureList());
    }

    private static void checkNested(List<RequestOp> operations) {
        for (RequestOp operation : operations) {
            if (operation.hasRequestTxn()) {
                check(operation.getRequestTxn());
            }
        }
    }

    private static KvorumException unknown(String field, int number) {
        return KvorumException.withText(
                StatusCode.INVALID_ARGUMENT, "etcdserver: unknown comparison " + field + " " + number, Retry.NEVER);
    }
}
