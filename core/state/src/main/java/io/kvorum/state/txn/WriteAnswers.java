package io.kvorum.state.txn;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.DeleteRangeAnswer;
import io.kvorum.api.answer.Header;
import io.kvorum.api.answer.OperationAnswer;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.answer.TxnAnswer;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.state.mvcc.Moments;
import io.kvorum.state.mvcc.PairSource;
import io.kvorum.state.mvcc.index.IndexLeaf;
import io.kvorum.state.mvcc.index.Selection;
import io.kvorum.state.mvcc.key.KeyInterval;
import java.util.ArrayList;
import java.util.List;

/**
 * Makes the answers of a write command that has been executed, in the order in which its operations ran. Each method gives
 * null if the moments gave up.
 */
final class WriteAnswers {
    private final Moments moments;
    private final int[] changesAfter;
    private int next;

    /** @param changesAfter as of {@link WriteOperations#changesAfter()} */
    WriteAnswers(Moments moments, int[] changesAfter) {
        this.moments = moments;
        this.changesAfter = changesAfter;
    }

    private int before() {
        return next == 0 ? 0 : changesAfter[next - 1];
    }

    /** The key space before the next operation. */
    private PairSource seen() {
        int changes = before();
        boolean all = changes != 0 && changes == changesAfter[changesAfter.length - 1];
        return moments.after(all ? IndexLeaf.ALL_CHANGES : changes);
    }

    private Header header(Header header) {
        return header.withRevision(seen().revision());
    }

    PutAnswer put(PutRequest request, Header header) {
        List<ByteString> previous = request.getPrevKv() ? rows(KeyInterval.single(request.getKey())) : List.of();
        next++;
        return previous == null ? null : new PutAnswer(header(header), previous.isEmpty() ? null : previous.get(0));
    }

    DeleteRangeAnswer deleteRange(DeleteRangeRequest request, Header header) {
        int deleted = changesAfter[next] - before();
        List<ByteString> previous = request.getPrevKv() && deleted != 0
                ? rows(KeyInterval.of(request.getKey(), request.getRangeEnd()))
                : List.of();
        next++;
        return previous == null ? null : new DeleteRangeAnswer(header(header), deleted, previous);
    }

    /** The pairs of an interval as they were before the next operation. */
    private List<ByteString> rows(KeyInterval interval) {
        PairSource before = seen();
        Selection selection = before.select(interval, 0, false, Long.MAX_VALUE);
        return selection == null ? null : before.rows(selection);
    }

    TxnAnswer txn(ChosenBranch branch, Header header) {
        List<OperationAnswer> answers = answers(branch);
        return answers == null ? null : new TxnAnswer(header(header), branch.succeeded(), answers);
    }

    private List<OperationAnswer> answers(ChosenBranch branch) {
        List<OperationAnswer> answers = new ArrayList<>(branch.operations().size());
        int nested = 0;
        for (int i = 0; i < branch.operations().size(); i++) {
            RequestOp operation = branch.operations().get(i);
            OperationAnswer answer =
                    operation.hasRequestTxn() ? nested(branch.nested().get(nested++)) : answer(operation);
            if (answer == null) {
                return null;
            }
            answers.add(answer);
        }
        return answers;
    }

    /** A nested transaction has a header without content (R20d). */
    private TxnAnswer nested(ChosenBranch branch) {
        List<OperationAnswer> answers = answers(branch);
        return answers == null ? null : new TxnAnswer(Header.EMPTY, branch.succeeded(), answers);
    }

    private OperationAnswer answer(RequestOp operation) {
        if (operation.hasRequestPut()) {
            return put(operation.getRequestPut(), Header.EMPTY);
        } else if (operation.hasRequestDeleteRange()) {
            return deleteRange(operation.getRequestDeleteRange(), Header.EMPTY);
        }
        PairSource seen = seen();
        next++;
        return RangeQuery.range(seen, operation.getRequestRange(), Header.EMPTY);
    }
}
