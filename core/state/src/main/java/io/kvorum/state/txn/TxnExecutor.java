package io.kvorum.state.txn;

import com.google.protobuf.ByteString;
import com.google.protobuf.MessageLite;
import io.kvorum.api.answer.Answer;
import io.kvorum.api.answer.DeleteRangeAnswer;
import io.kvorum.api.answer.Header;
import io.kvorum.api.answer.OperationAnswer;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.answer.TxnAnswer;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.spi.Bytes;
import io.kvorum.state.lease.LeaseAttachments;
import io.kvorum.state.mvcc.MvccStore;
import io.kvorum.state.mvcc.ReadView;
import io.kvorum.state.mvcc.WriteTransaction;
import io.kvorum.state.mvcc.key.RevisionChanges;
import io.kvorum.state.mvcc.row.RowMeter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Executes writes and transactions. Requests have passed {@link RequestValidation}. The writing methods are the apply
 * lane's; {@link #readOnly} may be called from any thread.
 */
public final class TxnExecutor {
    private final MvccStore store;
    private final LeaseAttachments leases;

    public TxnExecutor(MvccStore store, LeaseAttachments leases) {
        this.store = store;
        this.leases = leases;
    }

    /** Whether every operation of both branches is a read, so that the transaction needs no log (R87, R89). */
    public static boolean isReadOnly(TxnRequest request) {
        return allRanges(request.getSuccessList(), false) && allRanges(request.getFailureList(), false);
    }

    /** Whether a read-only transaction may be answered from local state (R88). */
    public static boolean isSerializable(TxnRequest request) {
        return allRanges(request.getSuccessList(), true) && allRanges(request.getFailureList(), true);
    }

    private static boolean allRanges(List<RequestOp> operations, boolean serializable) {
        for (int i = 0; i < operations.size(); i++) {
            RequestOp operation = operations.get(i);
            if (!operation.hasRequestRange()
                    || serializable && !operation.getRequestRange().getSerializable()) {
                return false;
            }
        }
        return true;
    }

    /**
     * Executes a put.
     *
     * @param header of this member; its revision is replaced (R20b)
     */
    public Executed<PutAnswer> put(PutRequest request, Header header) {
        if (request.getLease() != 0 && !leases.exists(request.getLease())) {
            return Executed.refused(new KvorumException(ErrorCode.LEASE_NOT_FOUND));
        }
        WriteTransaction transaction = store.begin();
        if ((request.getIgnoreValue() || request.getIgnoreLease()) && transaction.find(request.getKey()) == null) {
            transaction.end();
            store.countRanges(1);
            return Executed.refused(new KvorumException(ErrorCode.KEY_NOT_FOUND));
        }
        WriteOperations operations = new WriteOperations(transaction, leases);
        operations.put(request);
        return executed(transaction, operations, null, answers -> answers.put(request, header));
    }

    /**
     * The answer to a request that was executed before, as it was then, but for the member in its header. Apply lane. What it
     * shows may have been compacted since: then reading it says so.
     *
     * @param request the same as then
     * @param notes of {@link UnreadAnswer#notes}
     * @param header of this member; its revision is replaced
     */
    public UnreadAnswer<?> recall(MessageLite request, Bytes notes, Header header) {
        AnswerNotes then = AnswerNotes.decode(notes);
        if (request instanceof PutRequest put) {
            return recalled(then, null, answers -> answers.put(put, header));
        } else if (request instanceof DeleteRangeRequest deletion) {
            return recalled(then, null, answers -> answers.deleteRange(deletion, header));
        }
        ChosenBranch branch = ChosenBranch.recall((TxnRequest) request, then.choices());
        return recalled(then, branch, answers -> answers.txn(branch, header));
    }

    private <A extends Answer<?>> UnreadAnswer<A> recalled(
            AnswerNotes then, ChosenBranch branch, Function<WriteAnswers, A> form) {
        return new UnreadAnswer<>(store, then.newRevision(), then.changesAfter(), branch, form);
    }

    private <A extends Answer<?>> Executed<A> executed(
            WriteTransaction transaction,
            WriteOperations operations,
            ChosenBranch branch,
            Function<WriteAnswers, A> form) {
        operations.countIn(store, branch == null ? 0 : branch.ranges());
        UnreadAnswer<A> answer =
                new UnreadAnswer<>(store, transaction.newRevision(), operations.changesAfter(), branch, form);
        return new Executed<>(answer, null, transaction.end());
    }

    /**
     * Executes a deletion.
     *
     * @param header of this member; its revision is replaced (R20b)
     */
    public Executed<DeleteRangeAnswer> deleteRange(DeleteRangeRequest request, Header header) {
        WriteTransaction transaction = store.begin();
        WriteOperations operations = new WriteOperations(transaction, leases);
        operations.deleteRange(request);
        return executed(transaction, operations, null, answers -> answers.deleteRange(request, header));
    }

    /** Deletes the keys of a lease that has ended in one revision (R123); returns null if none exists. */
    public RevisionChanges deleteKeys(Iterable<ByteString> ascendingKeys) {
        WriteTransaction transaction = store.begin();
        WriteOperations operations = new WriteOperations(transaction, leases);
        int keys = 0;
        for (ByteString key : ascendingKeys) {
            operations.delete(key);
            keys++;
        }
        store.countOperations(0, 0, 0, keys);
        return transaction.end();
    }

    /**
     * Executes a transaction that is not read-only.
     *
     * @param header of this member; its revision is replaced (R20b)
     */
    public Executed<TxnAnswer> txn(TxnRequest request, Header header) {
        WriteTransaction transaction = store.begin();
        ChosenBranch branch = ChosenBranch.of(transaction, request);
        TxnChecks checks = new TxnChecks(transaction, leases);
        try {
            checks.check(branch);
        } catch (KvorumException refusal) {
            transaction.end();
            return Executed.refused(refusal);
        } finally {
            // On its own: etcd looks in one transaction of its storage and writes in another.
            store.countOperations(branch.guardsSeen() + checks.previousSeen(), 0, 0, 0);
        }
        WriteOperations operations = new WriteOperations(transaction, leases);
        operations.run(branch);
        return executed(transaction, operations, branch, answers -> answers.txn(branch, header));
    }

    /**
     * Answers a read-only transaction at the newest published revision. May block for the disk. Any thread.
     *
     * @param header of this member; its revision is replaced (R20a)
     * @param meter is told of each row that is read for the answer
     * @throws KvorumException FUTURE_REVISION or COMPACTED (R83)
     */
    public TxnAnswer readOnly(TxnRequest request, Header header, RowMeter meter) {
        while (true) {
            ReadView view = store.view(meter);
            try {
                return readOnly(view, request, header);
            } catch (KvorumException failure) {
                if (!RangeQuery.isOvertaken(view, failure)) {
                    throw failure;
                }
            }
        }
    }

    private TxnAnswer readOnly(ReadView view, TxnRequest request, Header header) {
        ChosenBranch branch = ChosenBranch.of(view, request);
        List<OperationAnswer> answers = new ArrayList<>(branch.operations().size());
        try {
            new TxnChecks(view, leases).check(branch);
            for (RequestOp operation : branch.operations()) {
                answers.add(RangeQuery.range(view, operation.getRequestRange(), Header.EMPTY));
            }
        } finally {
            store.countOperations(branch.guardsSeen() + answers.size(), 0, 0, 0);
        }
        return new TxnAnswer(header.withRevision(view.revision()), branch.succeeded(), answers);
    }
}
