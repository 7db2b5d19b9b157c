package io.kvorum.benchmarks.checker;

import com.google.protobuf.Message;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import java.util.List;

/** Creates the revisions that no recorded call accounts for: expiries, writes that bypassed the proxy, and the history of a backup. */
final class DirectWrites {
    /** etcd's default limit. */
    private static final int MAX_TXN_OPERATIONS = 128;

    private final Endpoint target;
    private final Leases leases;

    DirectWrites(Endpoint target, Leases leases) {
        this.target = target;
        this.leases = leases;
    }

    /** Returns the lease of a change's first key if the change only deletes, and otherwise 0. */
    long deletedLease(Entry.Change change) {
        if (!change.events().stream().allMatch(DirectWrites::isDeletion)) {
            return 0;
        }
        Message first = RangeRequest.newBuilder()
                .setKey(change.events().get(0).getKv().getKey())
                .build();
        return ((RangeResponse) target.admin(Methods.RANGE, first))
                .getKvsList().stream().mapToLong(KeyValue::getLease).sum();
    }

    void write(Entry.Change change) {
        long lease = deletedLease(change);
        if (lease == 0
                || !leases.expire(
                        lease,
                        change.events().stream()
                                .map(event -> event.getKv().getKey())
                                .toList())) {
            target.admin(
                    Methods.TXN, change.events().size() <= MAX_TXN_OPERATIONS ? change.asTxn() : withRanges(change));
        }
    }

    /** Joins consecutive deletions into the ranges that they must have come from. */
    private TxnRequest withRanges(Entry.Change change) {
        List<RequestOp> single = change.asTxn().getSuccessList();
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        int next = 0;
        while (next < single.size()) {
            RequestOp first = single.get(next);
            int length = first.hasRequestPut() ? 1 : rangeLength(change.events().subList(next, single.size()));
            next += length;
            RequestOp.Builder operation = txn.addSuccessBuilder().mergeFrom(first);
            if (length > 1) {
                operation
                        .getRequestDeleteRangeBuilder()
                        .setRangeEnd(
                                change.events().get(next - 1).getKv().getKey().concat(Endpoint.ALL_KEYS));
            }
        }
        return txn.build();
    }

    /** Returns how many of the events, from the first, delete keys that are adjacent on the target. */
    private int rangeLength(List<Event> events) {
        Message request = RangeRequest.newBuilder()
                .setKey(events.get(0).getKv().getKey())
                .setRangeEnd(Endpoint.ALL_KEYS)
                .setLimit(events.size())
                .setKeysOnly(true)
                .build();
        List<KeyValue> keys = ((RangeResponse) target.admin(Methods.RANGE, request)).getKvsList();
        int length = 1;
        while (length < keys.size()
                && isDeletion(events.get(length))
                && events.get(length).getKv().getKey().equals(keys.get(length).getKey())) {
            length++;
        }
        return length;
    }

    private static boolean isDeletion(Event event) {
        return event.getType() == Event.EventType.DELETE;
    }
}
