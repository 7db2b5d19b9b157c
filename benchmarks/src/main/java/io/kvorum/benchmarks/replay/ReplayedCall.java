package io.kvorum.benchmarks.replay;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A recorded call in progress, with one exchange for each copy. Compares their results with the recorded one. */
final class ReplayedCall {
    /** How long the replay waits for a lock or an event, which never comes if concurrent calls took another order. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    /** Once results differ, more such waits are likely, and would distort the rate. */
    private static final Duration SHORT_GRACE = Duration.ofMillis(100);

    final Entry.Open open;
    final CallKind kind;
    final List<Exchange> exchanges = new ArrayList<>();

    /** The recorded key that the server creates for this call; empty unless it locks or campaigns. */
    ByteString lockKey = ByteString.EMPTY;

    private final Tally tally;
    private final Exchange.Delivered recorded = new Exchange.Delivered();
    private boolean guarded;

    ReplayedCall(Entry.Open open, Tally tally) {
        this.open = open;
        this.kind = CallKind.of(open.method());
        this.tally = tally;
    }

    void requested(Message request) {
        guarded = request instanceof TxnRequest txn && txn.getCompareCount() > 0;
        lockKey = kind == CallKind.BLOCKING ? RecordingIndex.lockKey(request).getKey() : lockKey;
        tally.keepAlives += open.method().equals(Methods.LEASE_KEEP_ALIVE) ? exchanges.size() : 0;
    }

    /** Waits for the equivalent of a recorded response. Watch events are not awaited, so a slow watcher delays no writer. */
    void responded(Entry.Response response) {
        if (kind == CallKind.STREAM) {
            recorded.add(open.method(), response.message());
            exchanges.forEach(exchange -> exchange.awaitAcknowledgements(recorded.acknowledgements));
        } else if (!Methods.find(open.method()).orElseThrow().isServerStreaming()) {
            awaitEnd();
        }
        if (guarded) {
            boolean succeeded = ((TxnResponse) Methods.response(open.method(), response.message())).getSucceeded();
            tally.guards += exchanges.size();
            tally.differentGuards += exchanges.stream()
                    .filter(exchange -> ((TxnResponse) exchange.response()).getSucceeded() != succeeded)
                    .count();
        }
    }

    private void awaitEnd() {
        for (Exchange exchange : exchanges) {
            if (kind == CallKind.BLOCKING && !exchange.endsWithin(grace())) {
                exchange.cancel();
            }
            exchange.await();
        }
    }

    /** Lets the watchers receive what they had received at this point of the recording. */
    void awaitEvents() {
        for (Exchange exchange : exchanges) {
            tally.missedEvents |= !exchange.awaitEvents(recorded.events, grace());
        }
    }

    private Duration grace() {
        return tally.missedEvents || tally.differentGuards + tally.different + tally.failed > 0 ? SHORT_GRACE : GRACE;
    }

    /** @param code the recorded status; {@code CANCELLED} if the recording ends first */
    void close(Status.Code code) {
        boolean abandoned = kind == CallKind.STREAM
                || (kind == CallKind.BLOCKING && RecordingIndex.NOT_REPRODUCIBLE.contains(code));
        if (abandoned) {
            awaitEvents();
            exchanges.forEach(Exchange::cancel);
        }
        awaitEnd();
        for (Exchange exchange : exchanges) {
            Status status = exchange.await();
            // A cancellation is the client's doing, so it is no result to compare.
            boolean ignored = abandoned
                    ? status.getCode() == Status.Code.CANCELLED
                    : code == Status.Code.CANCELLED && status.isOk();
            if (!ignored) {
                tally.compare(open.method(), code, status);
            }
            tally.streams += kind == CallKind.STREAM ? 1 : 0;
            tally.events += exchange.events();
            tally.recordedEvents += recorded.events;
        }
    }
}
