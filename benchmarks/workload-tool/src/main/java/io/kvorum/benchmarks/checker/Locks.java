package io.kvorum.benchmarks.checker;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.api.v3electionpb.CampaignResponse;
import io.kvorum.api.v3lockpb.LockResponse;
import io.kvorum.benchmarks.endpoint.Exchange;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Repeats Lock and Campaign calls. A call is sent when its key is due to be created. Before a key under the same name is deleted, the
 * call with the oldest key must have returned, and no other.
 */
final class Locks implements AutoCloseable {
    private record Waiter(RecordedCall call, Exchange stream) {}

    private final Context context;
    private final Map<ByteString, RecordedCall> expected = new HashMap<>();
    private final Map<ByteString, Map<ByteString, Waiter>> waitersByPrefix = new LinkedHashMap<>();

    /** Open until they return or the check ends. Cancelling a call would delete its key, which may have been created again. */
    private final Set<Exchange> streams = new HashSet<>();

    private long uncompared;

    Locks(Context context) {
        this.context = context;
    }

    void expect(RecordedCall call) throws IOException {
        Message response = call.response();
        ByteString key = response instanceof CampaignResponse campaign
                ? campaign.getLeader().getKey()
                : ((LockResponse) response).getKey();
        expected.put(key, call);
        uncompared++;
    }

    /** Sends the call that caused a change, and returns whether there was one. */
    boolean send(Entry.Change change) throws IOException {
        KeyValue kv = change.events().get(0).getKv();
        RecordedCall call = change.events().size() == 1 && kv.getVersion() == 1 ? expected.remove(kv.getKey()) : null;
        if (call == null || change.revision() > Methods.revision(call.response())) {
            return false;
        }
        Waiter waiter = new Waiter(call, new Exchange(context.target, call.user, call.method, call.request()));
        streams.add(waiter.stream());
        var waiters = waitersByPrefix.computeIfAbsent(prefix(kv.getKey()), prefix -> new LinkedHashMap<>());
        waiters.put(kv.getKey(), waiter);
        return true;
    }

    void before(Entry.Change change) throws IOException, Difference {
        for (Event event : change.events()) {
            ByteString key = event.getKv().getKey();
            var waiters = event.getType() == Event.EventType.DELETE ? waitersByPrefix.get(prefix(key)) : null;
            if (waiters != null) {
                verify(prefix(key), waiters);
                waiters.remove(key);
                waitersByPrefix.remove(prefix(key), Map.of());
            }
        }
    }

    void finish() throws IOException, Difference {
        for (var waiters : waitersByPrefix.entrySet()) {
            verify(waiters.getKey(), waiters.getValue());
        }
        for (; uncompared > 0; uncompared--) {
            context.result.skip("Lock and Campaign calls whose key existed already, or was lost");
        }
    }

    private void verify(ByteString prefix, Map<ByteString, Waiter> waiters) throws IOException, Difference {
        RangeRequest.Builder oldest = RangeRequest.newBuilder()
                .setKey(prefix.concat(ByteString.copyFromUtf8("/")))
                .setRangeEnd(prefix.concat(ByteString.copyFromUtf8("0")))
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setSortOrder(RangeRequest.SortOrder.ASCEND)
                .setLimit(1);
        var holders = context.target.range(oldest).getKvsList().stream()
                .map(KeyValue::getKey)
                .toList();
        for (var waiter : new LinkedHashMap<>(waiters).entrySet()) {
            boolean holds = holders.contains(waiter.getKey());
            if (holds || waiter.getValue().stream().isReady()) {
                waiters.remove(waiter.getKey());
                compare(waiter.getValue().call(), waiter.getValue().stream(), holds);
            }
        }
    }

    private void compare(RecordedCall call, Exchange stream, boolean holds) throws IOException, Difference {
        uncompared--;
        String subject = call.describe(call.request());
        try {
            if (!holds) {
                throw new Difference(
                        subject, "response", "none yet, because an older key exists", "the call has returned");
            }
            Message actual = context.next(stream, subject, "response", Difference.comparable(call.response(), false));
            streams.remove(stream);
            new Calls(context).compare(call, call.request(), call.response(), actual);
        } catch (Difference difference) {
            context.report(difference);
        }
    }

    /** Returns a key up to its last slash: the name of its lock or election. */
    private static ByteString prefix(ByteString key) {
        return key.substring(
                0, Math.max(0, key.toString(StandardCharsets.ISO_8859_1).lastIndexOf('/')));
    }

    @Override
    public void close() {
        streams.forEach(Exchange::close);
    }
}
