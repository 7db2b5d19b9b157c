package io.kvorum.benchmarks.checker;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.api.v3electionpb.CampaignResponse;
import io.kvorum.api.v3lockpb.LockResponse;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.ResponseStream;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.recording.RecordingReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Repeats Lock and Campaign calls. A call is sent when its key is due to be created. Before a key under the same name is deleted, the
 * call with the oldest key must have returned, and no other.
 */
final class Locks implements AutoCloseable {
    private record Expected(Exchange call, long latestRevision) {}

    private record Waiter(Exchange call, ResponseStream stream) {}

    private final RecordingReader reader;
    private final Endpoint target;
    private final Calls calls;
    private final Tally tally;
    private final Duration timeout;
    private final Map<ByteString, Expected> expected = new HashMap<>();
    private final Map<ByteString, Map<ByteString, Waiter>> waitersByPrefix = new LinkedHashMap<>();

    /** Cancelling one of these calls would delete its key, which may have been created again. */
    private final List<ResponseStream> abandoned = new ArrayList<>();

    private long uncompared;

    Locks(RecordingReader reader, Endpoint target, Calls calls, Tally tally, Duration timeout) {
        this.reader = reader;
        this.target = target;
        this.calls = calls;
        this.tally = tally;
        this.timeout = timeout;
    }

    void expect(Exchange call) throws IOException {
        Message response = call.response(reader);
        ByteString key = response instanceof CampaignResponse campaign
                ? campaign.getLeader().getKey()
                : ((LockResponse) response).getKey();
        expected.put(key, new Expected(call, Methods.revision(response)));
        uncompared++;
    }

    /** Sends the call that caused a change, and returns whether there was one. */
    boolean send(Entry.Change change) throws IOException {
        KeyValue kv = change.events().get(0).getKv();
        Expected next = change.events().size() == 1 && kv.getVersion() == 1 ? expected.remove(kv.getKey()) : null;
        if (next == null || change.revision() > next.latestRevision()) {
            return false;
        }
        Exchange call = next.call();
        waitersByPrefix
                .computeIfAbsent(prefix(kv.getKey()), prefix -> new LinkedHashMap<>())
                .put(
                        kv.getKey(),
                        new Waiter(call, new ResponseStream(target, call.user, call.method, call.request(reader))));
        return true;
    }

    void before(Entry.Change change) throws IOException, InterruptedException, Difference {
        for (Event event : change.events()) {
            ByteString key = event.getKv().getKey();
            Map<ByteString, Waiter> waiters =
                    event.getType() == Event.EventType.DELETE ? waitersByPrefix.get(prefix(key)) : null;
            if (waiters != null) {
                verify(prefix(key), waiters);
                Optional.ofNullable(waiters.remove(key)).ifPresent(waiter -> abandoned.add(waiter.stream()));
                waitersByPrefix.remove(prefix(key), Map.of());
            }
        }
    }

    void finish() throws IOException, InterruptedException, Difference {
        for (var waiters : waitersByPrefix.entrySet()) {
            verify(waiters.getKey(), waiters.getValue());
        }
        for (; uncompared > 0; uncompared--) {
            tally.skip("Lock and Campaign calls whose key existed already, or was lost");
        }
    }

    private void verify(ByteString prefix, Map<ByteString, Waiter> waiters)
            throws IOException, InterruptedException, Difference {
        RangeRequest oldest = RangeRequest.newBuilder()
                .setKey(prefix.concat(ByteString.copyFromUtf8("/")))
                .setRangeEnd(prefix.concat(ByteString.copyFromUtf8("0")))
                .setSortTarget(RangeRequest.SortTarget.CREATE)
                .setSortOrder(RangeRequest.SortOrder.ASCEND)
                .setLimit(1)
                .build();
        for (KeyValue holder : ((RangeResponse) target.admin(Methods.RANGE, oldest)).getKvsList()) {
            Waiter waiter = waiters.remove(holder.getKey());
            if (waiter != null) {
                compare(waiter);
            }
        }
        for (Waiter waiter : waiters.values()) {
            if (waiter.stream().isReady()) {
                throw new Difference(
                        waiter.call().describe(waiter.call().request(reader)),
                        "response",
                        "none yet, because an older key exists",
                        "the call has returned");
            }
        }
    }

    private void compare(Waiter waiter) throws IOException, InterruptedException, Difference {
        Exchange call = waiter.call();
        Message request = call.request(reader);
        Message recorded = call.response(reader);
        try (ResponseStream stream = waiter.stream()) {
            Message actual = stream.next(timeout);
            if (actual == null) {
                throw new Difference(
                        call.describe(request),
                        "response",
                        Translation.comparable(recorded, false),
                        "none, although its key is the oldest");
            }
            calls.compare(call, request, recorded, Status.OK, actual);
        } catch (StatusRuntimeException failure) {
            calls.compare(call, request, recorded, Calls.statusOf(failure), recorded);
        }
        uncompared--;
    }

    /** Returns a key up to its last slash: the name of its lock or election. */
    private static ByteString prefix(ByteString key) {
        return key.substring(
                0, Math.max(0, key.toString(StandardCharsets.ISO_8859_1).lastIndexOf('/')));
    }

    @Override
    public void close() {
        abandoned.forEach(ResponseStream::close);
        waitersByPrefix
                .values()
                .forEach(waiters ->
                        waiters.values().forEach(waiter -> waiter.stream().close()));
    }
}
