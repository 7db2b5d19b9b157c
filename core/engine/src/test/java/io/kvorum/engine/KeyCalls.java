package io.kvorum.engine;

import com.google.protobuf.ByteString;
import io.kvorum.api.Kv;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.DeleteRangeResponse;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.PutResponse;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.api.mvccpb.KeyValue;
import java.util.List;

/** The keys of a cluster as one of its members serves them, in few words. */
record KeyCalls(EngineWorld world, long member) {
    /** As the end of an interval: everything behind its key. */
    static final ByteString ALL_AFTER = ByteString.copyFrom(new byte[1]);

    Kv kv() {
        return world.node(member).service(Kv.class);
    }

    PutResponse put(String key, String value) {
        return put(putting(key, value));
    }

    PutResponse put(PutRequest.Builder request) {
        return world.call(kv()::put, request.build()).toMessage();
    }

    /** The pair of a key that exists. */
    KeyValue get(String key) {
        return range(reading(key)).getKvs(0);
    }

    boolean exists(String key) {
        return range(reading(key)).getCount() > 0;
    }

    RangeResponse range(RangeRequest.Builder request) {
        return world.call(kv()::range, request.build()).toMessage();
    }

    DeleteRangeResponse delete(String key) {
        return world.call(kv()::deleteRange, deleting(key).build()).toMessage();
    }

    TxnResponse txn(TxnRequest.Builder request) {
        return world.call(kv()::txn, request.build()).toMessage();
    }

    void compact(long revision) {
        world.call(
                kv()::compact,
                CompactionRequest.newBuilder().setRevision(revision).build());
    }

    long revision() {
        return range(everything().setCountOnly(true)).getHeader().getRevision();
    }

    static PutRequest.Builder putting(String key, String value) {
        return PutRequest.newBuilder().setKey(EngineWorld.bytes(key)).setValue(EngineWorld.bytes(value));
    }

    static RangeRequest.Builder reading(String key) {
        return RangeRequest.newBuilder().setKey(EngineWorld.bytes(key));
    }

    static RangeRequest.Builder everything() {
        return RangeRequest.newBuilder().setKey(ALL_AFTER).setRangeEnd(ALL_AFTER);
    }

    static DeleteRangeRequest.Builder deleting(String key) {
        return DeleteRangeRequest.newBuilder().setKey(EngineWorld.bytes(key));
    }

    static TxnRequest.Builder doing(RequestOp... operations) {
        return TxnRequest.newBuilder().addAllSuccess(List.of(operations));
    }

    static RequestOp op(PutRequest.Builder put) {
        return RequestOp.newBuilder().setRequestPut(put).build();
    }

    static RequestOp op(RangeRequest.Builder range) {
        return RequestOp.newBuilder().setRequestRange(range).build();
    }

    static RequestOp op(DeleteRangeRequest.Builder delete) {
        return RequestOp.newBuilder().setRequestDeleteRange(delete).build();
    }

    static RequestOp op(TxnRequest.Builder transaction) {
        return RequestOp.newBuilder().setRequestTxn(transaction).build();
    }
}
