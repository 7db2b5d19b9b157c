package io.kvorum.e2e.memory;

import com.google.common.util.concurrent.Futures;
import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.e2e.GrpcClient;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.Future;

/** Numbered keys below a prefix, which ends with a slash. */
record ManyKeys(String prefix) {
    private static final int PUTS_PER_TRANSACTION = 128;
    private static final int TRANSACTION_BYTES = 1 << 20;
    private static final int TRANSACTIONS_IN_FLIGHT = 4;

    /** The number has seven digits. */
    ByteString key(int number) {
        return GrpcClient.bytes(prefix + (1_000_000 + number));
    }

    ByteString from() {
        return GrpcClient.bytes(prefix);
    }

    ByteString end() {
        return GrpcClient.bytes(prefix.substring(0, prefix.length() - 1) + "0");
    }

    void put(GrpcClient client, int count) {
        put(client, count, ByteString.EMPTY, 0);
    }

    void put(GrpcClient client, int count, ByteString value, long lease) {
        int step = Math.max(1, Math.min(PUTS_PER_TRANSACTION, TRANSACTION_BYTES / (key(0).size() + value.size())));
        Queue<Future<?>> sent = new ArrayDeque<>();
        for (int first = 0; first < count; first += step) {
            TxnRequest.Builder puts = TxnRequest.newBuilder();
            for (int number = first; number < Math.min(count, first + step); number++) {
                puts.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(key(number))
                        .setValue(value)
                        .setLease(lease);
            }
            sent.add(client.kvLater().txn(puts.build()));
            if (sent.size() == TRANSACTIONS_IN_FLIGHT) {
                Futures.getUnchecked(sent.remove());
            }
        }
        sent.forEach(Futures::getUnchecked);
    }

    RangeRequest.Builder range() {
        return RangeRequest.newBuilder().setKey(from()).setRangeEnd(end());
    }

    DeleteRangeRequest.Builder deletion() {
        return DeleteRangeRequest.newBuilder().setKey(from()).setRangeEnd(end());
    }

    DeleteRangeRequest deletion(int first, int count) {
        return DeleteRangeRequest.newBuilder()
                .setKey(key(first))
                .setRangeEnd(key(first + count))
                .build();
    }

    WatchCreateRequest.Builder watch() {
        return WatchCreateRequest.newBuilder().setKey(from()).setRangeEnd(end());
    }
}
