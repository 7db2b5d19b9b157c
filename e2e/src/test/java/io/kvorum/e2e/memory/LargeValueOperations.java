package io.kvorum.e2e.memory;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.DefragmentRequest;
import io.kvorum.api.etcdserverpb.HashKVRequest;
import io.kvorum.api.etcdserverpb.HashRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest.SortOrder;
import io.kvorum.api.etcdserverpb.RangeRequest.SortTarget;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.SnapshotRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.e2e.GrpcClient;
import io.kvorum.e2e.WatchStream;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;

/**
 * Each operation and option that reads or copies stored values.
 *
 * @param count the number of keys, which all have the lease {@link #LEASE}
 * @param revision the revision of the last put
 */
record LargeValueOperations(GrpcClient client, int count, long revision) {
    static final ManyKeys KEYS = new ManyKeys("k/");
    static final long LEASE = 1;

    /**
     * @param small whether the response is small and nothing is copied, so that the member must not refuse it
     * @param inShortForm whether it stands for its kind in the short form of the test
     */
    record Operation(String name, boolean small, boolean inShortForm, Runnable action) {}

    private enum Via {
        RANGE,
        STREAM,
        READ_TRANSACTION,
        WRITE_TRANSACTION
    }

    private enum Fields {
        ALL,
        KEYS_ONLY,
        COUNT_ONLY
    }

    private enum Scope {
        CURRENT,
        PAST,
        FILTERED
    }

    /** The last ones delete the keys. */
    List<Operation> all() {
        List<Operation> all = new ArrayList<>();
        for (SortTarget target : EnumSet.complementOf(EnumSet.of(SortTarget.UNRECOGNIZED))) {
            for (SortOrder order : EnumSet.complementOf(EnumSet.of(SortOrder.UNRECOGNIZED))) {
                for (int limit : new int[] {0, 1}) {
                    addRanges(
                            all,
                            KEYS.range()
                                    .setSortTarget(target)
                                    .setSortOrder(order)
                                    .setLimit(limit));
                }
            }
        }
        all.addAll(List.of(
                new Operation("compare values", true, true, () -> compareValues(false)),
                new Operation("compare values and write", true, false, () -> compareValues(true)),
                new Operation("watch", true, false, () -> watch(KEYS.watch())),
                new Operation(
                        "watch fragments", true, false, () -> watch(KEYS.watch().setFragment(true))),
                new Operation(
                        "snapshot",
                        true,
                        false,
                        () -> client.maintenance()
                                .snapshot(SnapshotRequest.getDefaultInstance())
                                .forEachRemaining(chunk -> {})),
                new Operation("hash", true, false, () -> client.maintenance().hash(HashRequest.getDefaultInstance())),
                new Operation(
                        "hash keys", true, true, () -> client.maintenance().hashKV(HashKVRequest.getDefaultInstance())),
                new Operation(
                        "defragment",
                        true,
                        false,
                        () -> client.maintenance().defragment(DefragmentRequest.getDefaultInstance())),
                new Operation(
                        "lease keys",
                        true,
                        true,
                        () -> client.lease()
                                .leaseTimeToLive(LeaseTimeToLiveRequest.newBuilder()
                                        .setID(LEASE)
                                        .setKeys(true)
                                        .build())),
                new Operation(
                        "put ignore_value", false, false, () -> client.kv().txn(puts(count, keepingValue()))),
                new Operation(
                        "watch prev_kv",
                        true,
                        false,
                        () -> watch(KEYS.watch().setPrevKv(true).setFragment(true))),
                new Operation(
                        "put ignore_value, prev_kv",
                        false,
                        false,
                        () -> client.kv().txn(puts(count, keepingValue().setPrevKv(true)))),
                new Operation(
                        "put ignore_lease, prev_kv",
                        false,
                        true,
                        () -> client.kv()
                                .txn(puts(
                                        count / 3,
                                        PutRequest.newBuilder()
                                                .setIgnoreLease(true)
                                                .setPrevKv(true)))),
                new Operation(
                        "delete prev_kv",
                        false,
                        true,
                        () -> client.kv()
                                .deleteRange(KEYS.deletion(0, count * 3 / 4).toBuilder()
                                        .setPrevKv(true)
                                        .build())),
                new Operation(
                        "revoke",
                        true,
                        true,
                        () -> client.lease()
                                .leaseRevoke(LeaseRevokeRequest.newBuilder()
                                        .setID(LEASE)
                                        .build()))));
        return all;
    }

    private void addRanges(List<Operation> all, RangeRequest.Builder sorted) {
        for (Fields fields : Fields.values()) {
            for (Scope scope : Scope.values()) {
                RangeRequest range = sorted.clone()
                        .setKeysOnly(fields == Fields.KEYS_ONLY)
                        .setCountOnly(fields == Fields.COUNT_ONLY)
                        .setRevision(scope == Scope.PAST ? revision - 1 : 0)
                        .setMinModRevision(scope == Scope.FILTERED ? 1 : 0)
                        .build();
                boolean byValue = range.getSortTarget() == SortTarget.VALUE;
                boolean small = range.getLimit() == 1
                        || fields == Fields.COUNT_ONLY
                        || (fields == Fields.KEYS_ONLY && !byValue);
                boolean typical =
                        scope == Scope.CURRENT && fields == Fields.ALL && range.getSortOrder() == SortOrder.DESCEND;
                for (Via via : Via.values()) {
                    String name = String.format(
                            "%s %s %s by %s %s, limit %d",
                            via, fields, scope, range.getSortTarget(), range.getSortOrder(), range.getLimit());
                    if (via != Via.STREAM) {
                        all.add(new Operation(name, small, typical, () -> read(via, range)));
                    } else if (range.getSortOrder() == SortOrder.NONE && scope != Scope.FILTERED) {
                        all.add(new Operation(name, true, false, () -> read(via, range)));
                    }
                }
            }
        }
    }

    private void read(Via via, RangeRequest range) {
        switch (via) {
            case RANGE -> check(range, client.kv().range(range));
            case STREAM -> client.kv().rangeStream(range).forEachRemaining(chunk -> {});
            case READ_TRANSACTION, WRITE_TRANSACTION -> {
                TxnRequest.Builder txn = TxnRequest.newBuilder();
                txn.addSuccessBuilder().setRequestRange(range);
                check(
                        range,
                        client.kv()
                                .txn(via == Via.WRITE_TRANSACTION ? writing(txn) : txn.build())
                                .getResponses(0)
                                .getResponseRange());
            }
        }
    }

    /** The values ascend with the keys, as do the revisions. */
    private void check(RangeRequest range, RangeResponse response) {
        int visible = range.getRevision() == 0 ? count : count - 1;
        assertThat(response.getCount()).isEqualTo(visible);
        if (!range.getCountOnly() && range.getSortTarget() != SortTarget.VERSION) {
            assertThat(response.getKvs(0).getKey())
                    .isEqualTo(KEYS.key(range.getSortOrder() == SortOrder.DESCEND ? visible - 1 : 0));
        }
    }

    /** A full member refuses puts, but not deletions. */
    private static TxnRequest writing(TxnRequest.Builder txn) {
        txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(GrpcClient.bytes("missing"));
        return txn.build();
    }

    private void compareValues(boolean write) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
                .setKey(KEYS.from())
                .setRangeEnd(KEYS.end())
                .setTarget(Compare.CompareTarget.VALUE)
                .setResult(Compare.CompareResult.NOT_EQUAL)
                .setValue(ByteString.EMPTY);
        assertThat(client.kv().txn(write ? writing(txn) : txn.build()).getSucceeded())
                .isTrue();
    }

    /** Reads the history since the compaction, up to the last event of the last key. */
    private void watch(WatchCreateRequest.Builder request) {
        long last = client.kv()
                .range(RangeRequest.newBuilder().setKey(KEYS.key(count - 1)).build())
                .getKvs(0)
                .getModRevision();
        try (WatchStream watch =
                client.watch().create(request.setStartRevision(last == revision ? revision - count + 1 : last))) {
            WatchResponse response;
            do {
                response = watch.next();
                assertThat(response.getCanceled())
                        .as(response.getCancelReason())
                        .isFalse();
            } while (response.getEventsList().stream()
                    .noneMatch(event -> event.getKv().getKey().equals(KEYS.key(count - 1))));
        }
    }

    static PutRequest.Builder keepingValue() {
        return PutRequest.newBuilder().setIgnoreValue(true).setLease(LEASE);
    }

    /** A transaction that puts the first keys. */
    static TxnRequest puts(int keys, PutRequest.Builder put) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (int i = 0; i < keys; i++) {
            txn.addSuccessBuilder().setRequestPut(put.setKey(KEYS.key(i)));
        }
        return txn.build();
    }
}
