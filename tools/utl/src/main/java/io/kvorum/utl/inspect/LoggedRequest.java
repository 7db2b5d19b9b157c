package io.kvorum.utl.inspect;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.state.command.Command;
import io.kvorum.state.command.Operation;
import java.util.ArrayList;
import java.util.List;

/** Describes a logged request by its operation, keys and main arguments. Never shows a password. */
final class LoggedRequest {
    private final Operation<?, ?> operation;
    private final MessageLite request;
    private final List<ByteString> keys = new ArrayList<>();
    private boolean isWanted;

    LoggedRequest(Operation<?, ?> operation, Command command, KeyFilter filter) throws InvalidProtocolBufferException {
        this.operation = operation;
        this.request = operation.parse(command.request());
        this.isWanted = !filter.isGiven();
        visit(request, filter);
    }

    private void visit(MessageLite message, KeyFilter filter) {
        if (message instanceof PutRequest put) {
            add(put.getKey(), ByteString.EMPTY, filter);
        } else if (message instanceof DeleteRangeRequest delete) {
            add(delete.getKey(), delete.getRangeEnd(), filter);
        } else if (message instanceof TxnRequest transaction) {
            transaction.getSuccessList().forEach(each -> visitPart(each, filter));
            transaction.getFailureList().forEach(each -> visitPart(each, filter));
        }
    }

    private void visitPart(RequestOp part, KeyFilter filter) {
        switch (part.getRequestCase()) {
            case REQUEST_PUT -> visit(part.getRequestPut(), filter);
            case REQUEST_DELETE_RANGE -> visit(part.getRequestDeleteRange(), filter);
            case REQUEST_TXN -> visit(part.getRequestTxn(), filter);
            default -> {}
        }
    }

    private void add(ByteString key, ByteString end, KeyFilter filter) {
        if (!keys.contains(key)) {
            keys.add(key);
        }
        isWanted |= filter.touches(key, end);
    }

    /** Whether the request changes, or may change, a key that matches the filter. */
    boolean isWanted() {
        return isWanted;
    }

    void describe(Lines lines) {
        lines.text("operation", operation.name()).keys("keys", keys);
        if (request instanceof PutRequest put) {
            lines.bytes("value", put.getValue());
            if (put.getLease() != 0) {
                lines.id("lease", put.getLease());
            }
        } else if (request instanceof DeleteRangeRequest delete
                && !delete.getRangeEnd().isEmpty()) {
            lines.bytes("rangeEnd", delete.getRangeEnd());
        } else if (request instanceof CompactionRequest compaction) {
            lines.number("revision", compaction.getRevision());
        } else if (request instanceof LeaseGrantRequest grant) {
            lines.id("lease", grant.getID()).number("seconds", grant.getTTL());
        } else if (request instanceof LeaseRevokeRequest revoke) {
            lines.id("lease", revoke.getID());
        }
    }
}
