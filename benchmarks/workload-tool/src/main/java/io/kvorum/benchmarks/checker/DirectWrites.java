package io.kvorum.benchmarks.checker;

import com.google.common.collect.Comparators;
import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.Leases;
import io.kvorum.benchmarks.recording.Entry;
import java.util.List;

/** Creates the revisions that no recorded call accounts for: expiries, writes that bypassed the proxy, and the history of a backup. */
record DirectWrites(Endpoint target, Leases leases) {
    /** etcd's default limit. */
    private static final int MAX_TXN_OPERATIONS = 128;

    /** Returns whether the change was the end of a lease. */
    boolean write(Entry.Change change) {
        long lease = leases.endedBy(change);
        List<ByteString> keys =
                change.events().stream().map(event -> event.getKv().getKey()).toList();
        // A server deletes the keys of a lease in their order.
        if (Comparators.isInOrder(keys, ByteString.unsignedLexicographicalComparator()) && leases.remove(lease)) {
            target.admin(Leases.revocation(lease));
            return true;
        }
        target.admin(keys.size() <= MAX_TXN_OPERATIONS ? change.asTxn() : withRanges(change, keys));
        return false;
    }

    /** Joins consecutive deletions into the ranges that they must have come from. */
    private TxnRequest withRanges(Entry.Change change, List<ByteString> keys) {
        List<RequestOp> single = change.asTxn().getSuccessList();
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        int next = 0;
        while (next < single.size()) {
            RequestOp.Builder operation = txn.addSuccessBuilder().mergeFrom(single.get(next));
            int length =
                    operation.hasRequestPut() ? 1 : rangeLength(change.events().subList(next, single.size()));
            next += length;
            if (length > 1) {
                operation
                        .getRequestDeleteRangeBuilder()
                        .setRangeEnd(keys.get(next - 1).concat(Endpoint.ALL_KEYS));
            }
        }
        return txn.build();
    }

    /** Returns how many of the events, from the first, delete keys that are adjacent on the target. */
    private int rangeLength(List<Event> events) {
        var request = Endpoint.allKeys().setKey(events.get(0).getKv().getKey());
        var keys =
                target.range(request.setLimit(events.size()).setKeysOnly(true)).getKvsList();
        int length = 1;
        while (length < keys.size()
                && events.get(length).getType() == Event.EventType.DELETE
                && events.get(length).getKv().getKey().equals(keys.get(length).getKey())) {
            length++;
        }
        return length;
    }
}
