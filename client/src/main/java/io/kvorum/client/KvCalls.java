package io.kvorum.client;

import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.CompactionResponse;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeResponse;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.PutResponse;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.RangeStreamResponse;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.client.error.EtcdException;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** etcd's KV service: keys and values. A failed call throws {@link EtcdException}. Thread-safe. */
public final class KvCalls {
    private final Calls calls;

    KvCalls(Calls calls) {
        this.calls = calls;
    }

    /** Reads a key or a range in one response. For large ranges, see {@link EtcdClient#pages}. */
    public RangeResponse range(RangeRequest request) {
        return calls.read("etcdserverpb.KV/Range", request, RangeResponse.parser());
    }

    /** The asynchronous form of {@link #range}. */
    public CompletableFuture<RangeResponse> rangeAsync(RangeRequest request) {
        return calls.async("etcdserverpb.KV/Range", request, RangeResponse.parser(), Repeat.ALWAYS);
    }

    /** Reads a range in chunks. Needs Kvorum or etcd 3.7; older servers return {@code UNIMPLEMENTED}. */
    public AnswerStream<RangeStreamResponse> rangeStream(RangeRequest request) {
        return calls.stream("etcdserverpb.KV/RangeStream", request, RangeStreamResponse.parser());
    }

    /** Writes a key. */
    public PutResponse put(PutRequest request) {
        return calls.write("etcdserverpb.KV/Put", request, PutResponse.parser());
    }

    /** The asynchronous form of {@link #put}. */
    public CompletableFuture<PutResponse> putAsync(PutRequest request) {
        return calls.async("etcdserverpb.KV/Put", request, PutResponse.parser(), Repeat.WITH_ID);
    }

    /** Deletes a key or a range. */
    public DeleteRangeResponse deleteRange(DeleteRangeRequest request) {
        return calls.write("etcdserverpb.KV/DeleteRange", request, DeleteRangeResponse.parser());
    }

    /** The asynchronous form of {@link #deleteRange}. */
    public CompletableFuture<DeleteRangeResponse> deleteRangeAsync(DeleteRangeRequest request) {
        return calls.async("etcdserverpb.KV/DeleteRange", request, DeleteRangeResponse.parser(), Repeat.WITH_ID);
    }

    /**
     * Runs a transaction atomically: the comparisons, then the success or the failure requests. A read-only transaction is
     * retried like a read.
     */
    public TxnResponse txn(TxnRequest request) {
        return writes(request.getSuccessList()) || writes(request.getFailureList())
                ? calls.write("etcdserverpb.KV/Txn", request, TxnResponse.parser())
                : calls.read("etcdserverpb.KV/Txn", request, TxnResponse.parser());
    }

    /** The asynchronous form of {@link #txn}. */
    public CompletableFuture<TxnResponse> txnAsync(TxnRequest request) {
        boolean writes = writes(request.getSuccessList()) || writes(request.getFailureList());
        return calls.async(
                "etcdserverpb.KV/Txn", request, TxnResponse.parser(), writes ? Repeat.WITH_ID : Repeat.ALWAYS);
    }

    private static boolean writes(List<RequestOp> operations) {
        for (RequestOp operation : operations) {
            TxnRequest inner = operation.getRequestTxn();
            if (operation.hasRequestPut()
                    || operation.hasRequestDeleteRange()
                    || writes(inner.getSuccessList())
                    || writes(inner.getFailureList())) {
                return true;
            }
        }
        return false;
    }

    /** Discards the history before a revision. */
    public CompactionResponse compact(CompactionRequest request) {
        return calls.write("etcdserverpb.KV/Compact", request, CompactionResponse.parser());
    }
}
