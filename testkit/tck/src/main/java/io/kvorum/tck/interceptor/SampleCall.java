package io.kvorum.tck.interceptor;

import static io.kvorum.spi.interceptor.Call.Kind.STREAM;
import static io.kvorum.spi.interceptor.Call.Kind.STREAM_REQUEST;
import static io.kvorum.spi.interceptor.Call.Kind.UNARY;

import com.google.protobuf.ByteString;
import com.google.protobuf.Empty;
import io.kvorum.api.answer.Header;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.LeaseKeepAliveRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RequestOp;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.v2.KeyAnswer;
import io.kvorum.api.v2.KeyError;
import io.kvorum.api.v2.KeysV2;
import io.kvorum.api.v2pb.KeyWriteRequest;
import io.kvorum.spi.interceptor.Call;
import io.kvorum.spi.interceptor.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The calls that the contract tests send. */
record SampleCall(String method, Call.Kind kind, @Nullable Object request) {
    private static final ByteString KEY = ByteString.copyFromUtf8("/a");
    private static final ByteString END = ByteString.copyFromUtf8("/b");
    private static final PutRequest PUT_REQUEST =
            PutRequest.newBuilder().setKey(KEY).build();
    private static final RangeRequest RANGE_REQUEST =
            RangeRequest.newBuilder().setKey(KEY).setRangeEnd(END).build();

    static final SampleCall PUT = new SampleCall("etcdserverpb.KV/Put", UNARY, PUT_REQUEST);
    static final SampleCall RANGE = new SampleCall("etcdserverpb.KV/Range", UNARY, RANGE_REQUEST);
    static final SampleCall DELETE_RANGE = new SampleCall(
            "etcdserverpb.KV/DeleteRange",
            UNARY,
            DeleteRangeRequest.newBuilder().setKey(KEY).setRangeEnd(END).build());
    static final SampleCall TXN = new SampleCall(
            "etcdserverpb.KV/Txn",
            UNARY,
            TxnRequest.newBuilder()
                    .addSuccess(RequestOp.newBuilder().setRequestPut(PUT_REQUEST))
                    .addFailure(RequestOp.newBuilder().setRequestRange(RANGE_REQUEST))
                    .build());
    static final SampleCall RANGE_STREAM = new SampleCall("etcdserverpb.KV/RangeStream", STREAM, RANGE_REQUEST);
    static final SampleCall WATCH = new SampleCall("etcdserverpb.Watch/Watch", STREAM, null);
    static final SampleCall WATCH_CREATE = new SampleCall(
            "etcdserverpb.Watch/Watch",
            STREAM_REQUEST,
            WatchRequest.newBuilder()
                    .setCreateRequest(WatchCreateRequest.newBuilder().setKey(KEY))
                    .build());
    static final SampleCall KEEP_ALIVE = new SampleCall(
            "etcdserverpb.Lease/LeaseKeepAlive",
            STREAM_REQUEST,
            LeaseKeepAliveRequest.newBuilder().setID(1).build());
    static final SampleCall V2_READ = new SampleCall("v2.Keys/Read", UNARY, new KeysV2.Read("/a", false, false));
    static final SampleCall V2_WRITE = new SampleCall(
            "v2.Keys/Write", UNARY, KeyWriteRequest.newBuilder().setPath("/a").build());
    static final SampleCall V2_CHECK = new SampleCall("v2.Auth/MayManage", UNARY, null);
    static final SampleCall UNKNOWN = new SampleCall("example.Future/Method", UNARY, Empty.getDefaultInstance());

    /** One call of each shape. */
    static final List<SampleCall> SHAPES = List.of(PUT, RANGE_STREAM, WATCH, WATCH_CREATE, V2_READ, V2_CHECK, UNKNOWN);

    RecordedCall by(String user) {
        return new RecordedCall(method, kind, user, request);
    }

    /** For one of the {@link #SHAPES}. */
    Outcome success() {
        if (kind != UNARY) {
            return Outcome.success();
        }
        return Outcome.success(
                switch (method) {
                    case "etcdserverpb.KV/Put" -> new PutAnswer(Header.ofRevision(2), null);
                    case "v2.Keys/Read" -> new KeyAnswer.Refusal(KeyError.UNAUTHORIZED, "", 0);
                    case "v2.Auth/MayManage" -> false;
                    default -> Empty.getDefaultInstance();
                });
    }
}
