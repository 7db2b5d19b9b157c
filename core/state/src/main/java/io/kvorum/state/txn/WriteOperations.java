package io.kvorum.state.txn;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.Rows;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.state.lease.LeaseAttachments;
import io.kvorum.state.mvcc.MvccStore;
import io.kvorum.state.mvcc.WriteTransaction;
import io.kvorum.state.mvcc.key.KeyInterval;
import io.kvorum.state.mvcc.key.KeyIntervals;
import java.util.Arrays;
import java.util.List;

/**
 * Carries out the writes of one command, which cannot fail any more, and notes after how many changes each operation ended:
 * from that {@link WriteAnswers} tells what it saw, should anybody want to know. Reads are no work for those who apply.
 */
final class WriteOperations {
    private final WriteTransaction transaction;
    private final LeaseAttachments leases;

    /** Where no key is left: an interval that is deleted again and again is walked over once. */
    private final KeyIntervals empty = new KeyIntervals();

    private int[] changesAfter = new int[2];
    private int operations;
    private int puts;
    private int deletions;
    private int previousSeen;

    WriteOperations(WriteTransaction transaction, LeaseAttachments leases) {
        this.transaction = transaction;
        this.leases = leases;
    }

    /** Changes of the command after each of its operations, in the order in which they ran. */
    int[] changesAfter() {
        return Arrays.copyOf(changesAfter, operations);
    }

    /** Whether a put shows or keeps something of the pair before it. */
    static boolean seesPrevious(PutRequest request) {
        return request.getPrevKv() || request.getIgnoreValue() || request.getIgnoreLease();
    }

    /** Counts all that was done here. */
    void countIn(MvccStore store, int rangesLater) {
        store.countOperations(previousSeen, rangesLater, puts, deletions);
    }

    private void noteEnd() {
        if (operations == changesAfter.length) {
            changesAfter = Arrays.copyOf(changesAfter, 2 * operations);
        }
        changesAfter[operations++] = transaction.changed();
    }

    void put(PutRequest request) {
        puts++;
        previousSeen += seesPrevious(request) ? 1 : 0;
        ByteString key = request.getKey();
        ByteString value = request.getValue();
        long lease = request.getLease();
        if (request.getIgnoreValue() || request.getIgnoreLease()) {
            ByteString previous = transaction.row(key);
            value = request.getIgnoreValue() ? Rows.value(previous) : value;
            lease = request.getIgnoreLease() ? Rows.lease(previous) : lease;
        }
        transaction.put(key, value, lease);
        if (request.getIgnoreValue()) {
            transaction.addUnbounded(value.size());
        }
        leases.attach(key, lease);
        empty.remove(key);
        noteEnd();
    }

    void deleteRange(DeleteRangeRequest request) {
        deletions++;
        previousSeen += request.getPrevKv() ? 1 : 0;
        KeyInterval interval = KeyInterval.of(request.getKey(), request.getRangeEnd());
        if (interval.isSingle()) {
            delete(request.getKey());
        } else {
            for (KeyInterval part : empty.add(interval)) {
                transaction.forEachKey(part, this::delete);
            }
        }
        noteEnd();
    }

    void delete(ByteString key) {
        if (transaction.delete(key)) {
            leases.attach(key, 0);
        }
    }

    /** Runs a branch. */
    void run(ChosenBranch branch) {
        List<RequestOp> chosen = branch.operations();
        int nested = 0;
        for (int i = 0; i < chosen.size(); i++) {
            RequestOp operation = chosen.get(i);
            switch (operation.getRequestCase()) {
                case REQUEST_RANGE -> noteEnd();
                case REQUEST_PUT -> put(operation.getRequestPut());
                case REQUEST_DELETE_RANGE -> deleteRange(operation.getRequestDeleteRange());
                case REQUEST_TXN -> run(branch.nested().get(nested++));
                default -> throw new IllegalStateException("an operation without content passed validation");
            }
        }
    }
}
