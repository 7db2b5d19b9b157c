package io.kvorum.tck.client;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import com.google.protobuf.UnsafeByteOperations;
import io.kvorum.api.Kv;
import io.kvorum.api.Lease;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.Sink;
import io.kvorum.api.Watch;
import io.kvorum.api.answer.DeleteRangeAnswer;
import io.kvorum.api.answer.Header;
import io.kvorum.api.answer.PutAnswer;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.answer.RangeStreamAnswer;
import io.kvorum.api.answer.Rows;
import io.kvorum.api.answer.TxnAnswer;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.CompactionResponse;
import io.kvorum.api.etcdserverpb.DeleteRangeRequest;
import io.kvorum.api.etcdserverpb.PutRequest;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.rpc.Services;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;

/**
 * KV, watch and lease services without an engine, for tests of client transports. They record requests and respond as
 * the test has scripted, by default with immediate success. Thread-safe.
 */
public final class ScriptedServices implements Kv {
    /** The header of all KV and watch responses. The cluster ID is negative as a Java long. */
    public static final Header HEADER = new Header(-6345690297222715130L, 2, 3, 4);

    private final BlockingQueue<RequestContext> contexts = new LinkedBlockingQueue<>();
    private final BlockingQueue<Message> requests = new LinkedBlockingQueue<>();
    private final BlockingQueue<ScriptedWatch> watches = new LinkedBlockingQueue<>();
    private final ScriptedLeases leases = new ScriptedLeases();
    private volatile BiConsumer<PutRequest, Reply<PutAnswer>> putScript =
            (request, reply) -> reply.complete(new PutAnswer(HEADER, null));
    private volatile BiConsumer<RangeRequest, Reply<RangeAnswer>> rangeScript =
            (request, reply) -> reply.complete(new RangeAnswer(HEADER, List.of(), false, 0));
    private volatile BiConsumer<RangeRequest, Sink<RangeStreamAnswer>> rangeStreamScript =
            (request, sink) -> sink.complete();
    private volatile BiConsumer<TxnRequest, Reply<TxnAnswer>> txnScript =
            (request, reply) -> reply.complete(new TxnAnswer(HEADER, true, List.of()));

    /** Returns a builder with the KV, watch and lease services, to which others may be added. */
    public Services.Builder builder() {
        return Services.builder()
                .add(Kv.class, this)
                .add(Watch.class, this::open)
                .add(Lease.class, leases);
    }

    private ScriptedWatch open(RequestContext context, Sink<WatchAnswer> sink) {
        ScriptedWatch opened = new ScriptedWatch(context, sink);
        watches.add(opened);
        return opened;
    }

    /** The contexts of the KV calls that the test has not yet taken from the queue. */
    public BlockingQueue<RequestContext> contexts() {
        return contexts;
    }

    /** The KV requests that the test has not yet taken from the queue. */
    public BlockingQueue<Message> requests() {
        return requests;
    }

    /** The opened watch streams that the test has not yet taken from the queue. */
    public BlockingQueue<ScriptedWatch> watches() {
        return watches;
    }

    public void onPut(BiConsumer<PutRequest, Reply<PutAnswer>> script) {
        putScript = script;
    }

    public void onRange(BiConsumer<RangeRequest, Reply<RangeAnswer>> script) {
        rangeScript = script;
    }

    /** Fails every put and get from now on. */
    void failWith(ErrorCode code) {
        onPut((request, reply) -> reply.fail(code.exception()));
        onRange((request, reply) -> reply.fail(code.exception()));
    }

    public void onRangeStream(BiConsumer<RangeRequest, Sink<RangeStreamAnswer>> script) {
        rangeStreamScript = script;
    }

    public void onTxn(BiConsumer<TxnRequest, Reply<TxnAnswer>> script) {
        txnScript = script;
    }

    /** A key-value pair, encoded as in responses. */
    public static ByteString row(String key, String value) {
        return UnsafeByteOperations.unsafeWrap(
                Rows.encode(ByteString.copyFromUtf8(key), 2, 3, 1, ByteString.copyFromUtf8(value), 0));
    }

    /** The response to a get that found one value. */
    public static RangeAnswer found(String key, String value) {
        return new RangeAnswer(HEADER, List.of(row(key, value)), false, 1);
    }

    private void recordCall(RequestContext context, Message request) {
        requests.add(request);
        contexts.add(context);
    }

    @Override
    public void put(RequestContext context, PutRequest request, Reply<PutAnswer> reply) {
        recordCall(context, request);
        putScript.accept(request, reply);
    }

    @Override
    public void range(RequestContext context, RangeRequest request, Reply<RangeAnswer> reply) {
        recordCall(context, request);
        rangeScript.accept(request, reply);
    }

    @Override
    public void rangeStream(RequestContext context, RangeRequest request, Sink<RangeStreamAnswer> sink) {
        recordCall(context, request);
        rangeStreamScript.accept(request, sink);
    }

    @Override
    public void deleteRange(RequestContext context, DeleteRangeRequest request, Reply<DeleteRangeAnswer> reply) {
        recordCall(context, request);
        reply.complete(new DeleteRangeAnswer(HEADER, 1, List.of()));
    }

    @Override
    public void txn(RequestContext context, TxnRequest request, Reply<TxnAnswer> reply) {
        recordCall(context, request);
        txnScript.accept(request, reply);
    }

    @Override
    public void compact(RequestContext context, CompactionRequest request, Reply<CompactionResponse> reply) {
        recordCall(context, request);
        reply.complete(
                CompactionResponse.newBuilder().setHeader(HEADER.toMessage()).build());
    }
}
