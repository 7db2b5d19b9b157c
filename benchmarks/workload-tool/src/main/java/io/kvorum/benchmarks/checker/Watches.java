package io.kvorum.benchmarks.checker;

import com.google.protobuf.Message;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.api.v3electionpb.LeaderResponse;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.Exchange;
import io.kvorum.benchmarks.recording.Entry;
import java.io.IOException;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Repeats watches and the observers of elections, each on its own stream. A stream is closed at its first difference. */
final class Watches implements AutoCloseable {
    private final Context context;
    private final Map<RecordedCall, EventStream> watches = new HashMap<>();
    private final Map<RecordedCall, Exchange> observers = new HashMap<>();

    /** The watches whose last recorded response has events of revisions that the target has yet to reach. */
    private final Map<RecordedCall, EventStream> ahead = new LinkedHashMap<>();

    Watches(Context context) {
        this.context = context;
    }

    void run(Step step) throws IOException, Difference {
        RecordedCall call = step.call();
        try {
            switch (step.kind()) {
                case WATCH_CREATED -> create(call, (WatchResponse) call.response(step.position()));
                case WATCH_RESPONSE -> receive(call, (WatchResponse) call.response(step.position()));
                case OBSERVATION -> observe(call, ((LeaderResponse) call.response(step.position())).getKv());
                default -> {
                    if (watches.containsKey(call)) {
                        watches.get(call).finish();
                    }
                    close(call);
                }
            }
        } catch (Difference difference) {
            close(call);
            context.report(difference);
        }
    }

    private void create(RecordedCall call, WatchResponse recorded) throws IOException, Difference {
        String refusal = recorded.getCancelReason();
        if (refusal.contains("duplicate watch ID")
                || Endpoint.isStaleToken(refusal)
                || (recorded.getCanceled() && call.user.equals(Entry.ADMINISTRATOR))) {
            context.result.skip("watches that were refused because of their ID or token");
            return;
        }
        var request = ((WatchRequest) call.request()).getCreateRequest();
        EventStream watch = new EventStream(context, call.user, call.describe(request), request);
        watches.put(call, watch);
        WatchResponse actual = watch.next("response", "created");
        if (actual.getCanceled() || recorded.getCanceled()) {
            close(call);
        }
        if (actual.getCanceled() != recorded.getCanceled() && call.overlapsAdministration) {
            context.result.skip(CheckResult.OVERLAP);
            return;
        }
        Difference.requireEqual(() -> watch.subject, "response", outcome(recorded), outcome(actual));
        context.result.responses++;
    }

    private static WatchResponse outcome(WatchResponse response) {
        return response.toBuilder()
                .clearHeader()
                .clearWatchId()
                .clearCompactRevision()
                .build();
    }

    private void receive(RecordedCall call, WatchResponse recorded) throws Difference {
        EventStream watch = watches.get(call);
        for (Event event : recorded.getEventsList()) {
            if (watch != null && event.getKv().getModRevision() >= watch.from) {
                watch.expect(List.of(event), recorded.getFragment());
            } else {
                context.result.skip(
                        "watch events from before the starting state, or of watches that were not repeated");
            }
        }
        if (watch == null) {
            return;
        }
        ahead.put(call, watch);
        context.result.events += watch.compareDue();
        if (recorded.getCompactRevision() > 0 && watch.startIsCompacted) {
            String expected = "cancelled by a compaction";
            WatchResponse actual = watch.next("response", expected);
            if (!actual.getCanceled() || actual.getCompactRevision() == 0) {
                throw new Difference(watch.subject, "response", expected, Difference.comparable(actual, false));
            }
            context.result.responses++;
        } else if (recorded.getCompactRevision() > 0
                || !recorded.getCancelReason().isEmpty()) {
            context.result.skip("cancellations of watches by the server");
        } else if (recorded.getEventsCount() == 0 && !recorded.getCanceled()) {
            // A progress notification promises that all events up to its revision have been delivered.
            watch.expectNoMore(recorded.getHeader().getRevision());
        }
    }

    /** Compares the recorded events up to the target's revision. */
    void compareDue() throws Difference {
        for (var watch : new LinkedHashMap<>(ahead).entrySet()) {
            try {
                context.result.events += watch.getValue().compareDue();
            } catch (Difference difference) {
                close(watch.getKey());
                context.report(difference);
            }
        }
        ahead.values().removeIf(watch -> !watch.isAhead());
    }

    /** An observer may miss a leader that is replaced at once, so the target may report more leaders than the recording has. */
    private void observe(RecordedCall call, KeyValue recorded) throws IOException, Difference {
        Message request = call.request();
        if (!observers.containsKey(call) && recorded.getModRevision() < context.revision() && !isCurrent(recorded)) {
            context.result.skip(CheckResult.OVERLAP);
            return;
        }
        Exchange stream =
                observers.computeIfAbsent(call, key -> new Exchange(context.target, call.user, call.method, request));
        KeyValue actual;
        do {
            actual = ((LeaderResponse) context.next(stream, call.describe(request), "leader", recorded)).getKv();
        } while (!actual.equals(recorded) && !isCurrent(actual));
        Difference.requireEqual(() -> call.describe(request), "leader", recorded, actual);
        context.result.events++;
    }

    private boolean isCurrent(KeyValue recorded) {
        var current = context.target.range(RangeRequest.newBuilder().setKey(recorded.getKey()));
        return current.getKvsList().stream()
                .map(context.translation::toRecorded)
                .anyMatch(recorded::equals);
    }

    private void close(RecordedCall call) {
        ahead.remove(call);
        Optional.ofNullable(watches.remove(call)).ifPresent(EventStream::close);
        Optional.ofNullable(observers.remove(call)).ifPresent(Exchange::close);
    }

    @Override
    public void close() {
        watches.values().forEach(EventStream::close);
        observers.values().forEach(Exchange::close);
    }
}
