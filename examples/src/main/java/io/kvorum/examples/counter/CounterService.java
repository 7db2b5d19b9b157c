package io.kvorum.examples.counter;

import static java.util.Objects.requireNonNull;

import com.google.protobuf.ByteString;
import io.kvorum.api.Kv;
import io.kvorum.api.Reply;
import io.kvorum.api.RequestContext;
import io.kvorum.api.answer.RangeAnswer;
import io.kvorum.api.answer.TxnAnswer;
import io.kvorum.api.error.KvorumException;
import io.kvorum.api.error.Retry;
import io.kvorum.api.error.StatusCode;
import io.kvorum.api.etcdserverpb.Compare;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.api.rpc.Need;
import io.kvorum.api.rpc.Rpc;
import io.kvorum.api.rpc.RpcService;
import io.kvorum.spi.service.Service;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Atomic counters. The calls that arrive while a transaction is in flight share the next one. All code runs on the service's thread. */
final class CounterService implements Service {
    /** Calls may share a transaction if they have the same key and the same credentials. */
    private record Group(ByteString key, Optional<String> token, List<X509Certificate> certificates, boolean gateway) {}

    private record Call(RequestContext context, Reply<IncrementResponse> reply) {}

    private final Kv kv;

    /** Has an entry for each group with a batch in flight. */
    private final Map<Group, List<Call>> waiting = new HashMap<>();

    CounterService(Kv kv) {
        this.kv = kv;
    }

    @Override
    public List<Rpc<?, ?, ?>> rpcs() {
        var counter = new RpcService<>(CounterProto.getDescriptor().findServiceByName("Counter"), CounterService.class);
        IncrementRequest request = IncrementRequest.getDefaultInstance();
        return List.of(counter.unary("Increment", Need.KEYS, request, CounterService::increment, "counter/increment"));
    }

    private void increment(RequestContext context, IncrementRequest request, Reply<IncrementResponse> reply) {
        Group group = new Group(request.getKeyBytes(), context.token(), context.certificateChain(), context.gateway());
        boolean idle = waiting.putIfAbsent(group, new ArrayList<>()) == null;
        waiting.get(group).add(new Call(context, reply));
        if (idle) {
            startBatch(group);
        }
    }

    private void startBatch(Group group) {
        List<Call> batch = requireNonNull(waiting.remove(group));
        batch.removeIf(call -> call.context().cancelled());
        if (!batch.isEmpty()) {
            waiting.put(group, new ArrayList<>());
            // Detached, because the batch must continue if its first caller goes away.
            RequestContext caller = batch.get(0).context().detached();
            kv.range(
                    caller,
                    read(group),
                    Reply.of(found -> write(group, caller, batch, found), error -> fail(group, batch, error)));
        }
    }

    private static RangeRequest read(Group group) {
        return RangeRequest.newBuilder().setKey(group.key()).build();
    }

    private void write(Group group, RequestContext caller, List<Call> batch, RangeAnswer found) {
        KeyValue stored = found.count() == 0
                ? KeyValue.getDefaultInstance()
                : found.toMessage().getKvs(0);
        long last;
        try {
            long value =
                    found.count() == 0 ? 0 : Long.parseLong(stored.getValue().toStringUtf8());
            last = Math.addExact(value, batch.size());
        } catch (NumberFormatException | ArithmeticException invalid) {
            String text = "the key's value is not a number that can be incremented";
            fail(group, batch, KvorumException.withText(StatusCode.FAILED_PRECONDITION, text, Retry.NEVER));
            return;
        }
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        txn.addCompareBuilder()
                .setKey(group.key())
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(stored.getModRevision());
        txn.addSuccessBuilder()
                .getRequestPutBuilder()
                .setKey(group.key())
                .setValue(ByteString.copyFromUtf8(Long.toString(last)));
        // After an error, the transaction may have been applied, so it is not repeated (SVC-4).
        kv.txn(
                caller,
                txn.build(),
                Reply.of(result -> finish(group, batch, result, last), error -> fail(group, batch, error)));
    }

    private void finish(Group group, List<Call> batch, TxnAnswer result, long last) {
        if (result.succeeded()) {
            long value = last - batch.size();
            for (Call call : batch) {
                call.reply()
                        .complete(
                                IncrementResponse.newBuilder().setValue(++value).build());
            }
        } else {
            // Someone else has changed the key, and nothing was written.
            requireNonNull(waiting.get(group)).addAll(0, batch);
        }
        startBatch(group);
    }

    private void fail(Group group, List<Call> batch, KvorumException error) {
        batch.forEach(call -> call.reply().fail(error));
        startBatch(group);
    }
}
