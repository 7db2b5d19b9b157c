package io.kvorum.state.txn;

import com.google.protobuf.ByteString;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.state.mvcc.key.KeyInterval;
import io.kvorum.state.mvcc.key.KeyIntervals;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;

/**
 * Whether a list of operations writes a key twice (R80, R81), with the two gaps of the reference (R82): a delete without
 * an upper end covers nothing here, and a put in a nested transaction is not compared with the deletes of a later one.
 *
 * <p>Of two sets the smaller one always goes into the larger one, so that deep nesting costs no more than a long list. Keys
 * are compared and not hashed: clients choose them, and could choose equal hashes.
 */
final class DuplicateKeys {
    private static final ByteString TO_THE_END = ByteString.copyFrom(new byte[1]);

    private TreeSet<byte[]> puts = new TreeSet<>(Arrays::compareUnsigned);
    private KeyIntervals deletes = new KeyIntervals();

    private DuplicateKeys() {}

    /** Throws DUPLICATE_KEY if the list of a whole branch has one. */
    static void check(List<RequestOp> operations) {
        if (operations.size() > 1 || operations.size() == 1 && operations.get(0).hasRequestTxn()) {
            collect(operations);
        }
    }

    private static DuplicateKeys collect(List<RequestOp> operations) {
        DuplicateKeys level = new DuplicateKeys();
        for (RequestOp operation : operations) {
            if (operation.hasRequestDeleteRange()) {
                level.addDelete(operation.getRequestDeleteRange());
            }
        }
        for (RequestOp operation : operations) {
            if (operation.hasRequestTxn()) {
                level.addNested(
                        collect(operation.getRequestTxn().getSuccessList()),
                        collect(operation.getRequestTxn().getFailureList()));
            }
        }
        for (RequestOp operation : operations) {
            if (operation.hasRequestPut()) {
                level.addPut(operation.getRequestPut().getKey());
            }
        }
        return level;
    }

    private void addDelete(DeleteRangeRequest delete) {
        if (!delete.getRangeEnd().equals(TO_THE_END)) {
            deletes.add(KeyInterval.of(delete.getKey(), delete.getRangeEnd()));
        }
    }

    private void addNested(DuplicateKeys success, DuplicateKeys failure) {
        // Only one of the two branches will run, so they may put the same keys.
        TreeSet<byte[]> nested = union(success.puts, failure.puts);
        if (intersect(puts, nested) || deletes.containsAny(nested)) {
            throw new KvorumException(ErrorCode.DUPLICATE_KEY);
        }
        puts = union(puts, nested);
        deletes = KeyIntervals.union(deletes, KeyIntervals.union(success.deletes, failure.deletes));
    }

    private void addPut(ByteString key) {
        if (!puts.add(key.toByteArray()) || deletes.contains(key)) {
            throw new KvorumException(ErrorCode.DUPLICATE_KEY);
        }
    }

    private static TreeSet<byte[]> union(TreeSet<byte[]> one, TreeSet<byte[]> other) {
        TreeSet<byte[]> larger = one.size() < other.size() ? other : one;
        larger.addAll(larger == one ? other : one);
        return larger;
    }

    private static boolean intersect(TreeSet<byte[]> one, TreeSet<byte[]> other) {
        TreeSet<byte[]> larger = one.size() < other.size() ? other : one;
        return (larger == one ? other : one).stream().anyMatch(larger::contains);
    }
}
