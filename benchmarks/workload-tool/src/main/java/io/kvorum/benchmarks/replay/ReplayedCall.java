package io.kvorum.benchmarks.replay;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.grpc.Status;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.TxnResponse;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.Exchange;
import io.kvorum.benchmarks.recording.CallKind;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/** A recorded call in progress, with one exchange for each copy. Compares their results with the recorded one. */
final class ReplayedCall {
    /** How long the replay waits for a lock or an event, which never comes if concurrent calls took another order. */
    private static final Duration GRACE = Duration.ofSeconds(10);

    /** Once results differ, more such waits are likely, and would distort the rate. */
    private static final Duration SHORT_GRACE = Duration.ofMillis(100);

    /** Counts the acknowledgements and events of a stream. One thread adds, and any may read. */
    private static final class Delivered {
        final AtomicLong acknowledgements = new AtomicLong();
        final AtomicLong events = new AtomicLong();

        void add(String method, ByteString message) {
            if (method.equals(Methods.WATCH)) {
                WatchResponse response = (WatchResponse) Methods.response(method, message);
                acknowledgements.addAndGet(response.getCreated() ? 1 : 0);
                events.addAndGet(response.getEventsCount());
            } else if (method.equals(Methods.LEASE_KEEP_ALIVE)) {
                acknowledgements.incrementAndGet();
            }
        }
    }

    final Entry.Open open;
    final CallKind kind;
    final List<Exchange> exchanges = new ArrayList<>();

    /** The recorded key that the server creates for this call; empty unless it locks or campaigns. */
    ByteString lockKey = ByteString.EMPTY;

    private final Tally tally;
    private final Delivered recorded = new Delivered();
    private final List<Delivered> delivered = new ArrayList<>();
    private boolean guarded;

    ReplayedCall(Entry.Open open, Tally tally) {
        this.open = open;
        this.kind = CallKind.of(open.method());
        this.tally = tally;
    }

    /** Starts the call for the next copy. */
    void start(Endpoint target, int connection) {
        Delivered counts = new Delivered();
        delivered.add(counts);
        Predicate<ByteString> keep = response -> {
            counts.add(open.method(), response);
            return kind.writes();
        };
        Entry.Open copy = new Entry.Open(open.call(), open.micros(), connection, open.user(), open.method());
        exchanges.add(new Exchange(target, copy, keep, started -> tally.ended(open.method(), started)));
    }

    void requested(Message request) {
        guarded = request instanceof TxnRequest txn && txn.getCompareCount() > 0;
        lockKey = kind == CallKind.LOCK ? RecordingIndex.lockKey(request).getKey() : lockKey;
        tally.keepAlives += open.method().equals(Methods.LEASE_KEEP_ALIVE) ? exchanges.size() : 0;
    }

    /** Waits for the equivalent of a recorded response. Watch events are not awaited, so a slow watcher delays no writer. */
    void responded(Entry.Response response) {
        if (kind == CallKind.STREAM) {
            recorded.add(open.method(), response.message());
            for (int i = 0; i < exchanges.size(); i++) {
                AtomicLong count = delivered.get(i).acknowledgements;
                Exchange stream = exchanges.get(i);
                if (!stream.waitFor(() -> count.get() >= recorded.acknowledgements.get(), Exchange.TIMEOUT)
                        && !stream.hasEnded()) {
                    throw new IllegalStateException(
                            "the target has stopped responding on a " + open.method() + " stream; check its log");
                }
            }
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
            if (kind == CallKind.LOCK && !exchange.waitFor(exchange::hasEnded, grace())) {
                exchange.close();
            }
            exchange.await();
        }
    }

    /** Lets the watchers receive what they had received at this point of the recording. */
    void awaitEvents() {
        for (int i = 0; i < exchanges.size(); i++) {
            AtomicLong count = delivered.get(i).events;
            // The wait goes on for as long as events arrive.
            for (long before = -1; count.get() > before; ) {
                before = count.get();
                exchanges.get(i).waitFor(() -> count.get() >= recorded.events.get(), grace());
            }
            tally.missedEvents |= count.get() < recorded.events.get();
        }
    }

    private Duration grace() {
        return tally.missedEvents || tally.differentGuards + tally.different + tally.failed > 0 ? SHORT_GRACE : GRACE;
    }

    /** @param code the recorded status; {@code CANCELLED} if the recording ends first */
    void close(Status.Code code) {
        boolean abandoned =
                kind == CallKind.STREAM || (kind == CallKind.LOCK && RecordingIndex.NOT_REPRODUCIBLE.contains(code));
        if (abandoned) {
            awaitEvents();
            exchanges.forEach(Exchange::close);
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
            tally.recordedEvents += recorded.events.get();
        }
        delivered.forEach(counts -> tally.events += counts.events.get());
    }
}
