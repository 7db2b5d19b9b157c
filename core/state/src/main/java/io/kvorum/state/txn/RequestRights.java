package io.kvorum.state.txn;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.state.access.Rights;
import io.kvorum.state.access.SortedKeys;
import java.util.List;

/**
 * What a caller must be allowed for a request about keys (R224). Each method throws {@link KvorumException} if it is not.
 * Requests have passed {@link RequestValidation}.
 */
public final class RequestRights {
    private RequestRights() {}

    /** Which keys hang on a lease; empty if it does not exist. */
    @FunctionalInterface
    public interface AttachedKeys {
        SortedKeys of(long lease);
    }

    public static void require(RangeRequest request, Rights rights) {
        rights.requireRead(request.getKey(), request.getRangeEnd());
    }

    /** Whoever attaches a key to a lease could end the others that hang on it. */
    static void require(PutRequest request, Rights rights, AttachedKeys attached) {
        rights.requireWrite(request.getKey(), ByteString.EMPTY);
        if (request.getLease() != 0) {
            rights.requireWriteOfEach(attached.of(request.getLease()));
        }
        if (request.getPrevKv()) {
            rights.requireRead(request.getKey(), ByteString.EMPTY);
        }
    }

    public static void require(DeleteRangeRequest request, Rights rights) {
        rights.requireWrite(request.getKey(), request.getRangeEnd());
        if (request.getPrevKv()) {
            rights.requireRead(request.getKey(), request.getRangeEnd());
        }
    }

    /** Whichever branch runs: which one does would tell of the keys in the guards. */
    public static void require(TxnRequest request, Rights rights, AttachedKeys attached) {
        for (Compare guard : request.getCompareList()) {
            rights.requireRead(guard.getKey(), guard.getRangeEnd());
        }
        require(request.getSuccessList(), rights, attached);
        require(request.getFailureList(), rights, attached);
    }

    private static void require(List<RequestOp> operations, Rights rights, AttachedKeys attached) {
        for (RequestOp operation : operations) {
            switch (operation.getRequestCase()) {
                case REQUEST_RANGE -> require(operation.getRequestRange(), rights);
                case REQUEST_PUT -> require(operation.getRequestPut(), rights, attached);
                case REQUEST_DELETE_RANGE -> require(operation.getRequestDeleteRange(), rights);
                case REQUEST_TXN -> require(operation.getRequestTxn(), rights, attached);
                case REQUEST_NOT_SET ->
                    throw new IllegalStateException("an operation without content passed validation");
            }
        }
    }
}
