package io.kvorum.benchmarks.checker;

import com.google.protobuf.Message;
import io.kvorum.api.etcdserverpb.RangeRequest;
import io.kvorum.api.etcdserverpb.RangeResponse;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.api.v3electionpb.LeaderResponse;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.ResponseStream;
import io.kvorum.benchmarks.recording.Entry;
import io.kvorum.benchmarks.recording.Methods;
import io.kvorum.benchmarks.recording.RecordingReader;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;

/** Repeats watches and the observers of elections, each on its own stream. */
final class Watches implements AutoCloseable {
    /** @param from the first revision whose events the target can deliver */
    private record Watch(
            EventStream stream,
            String subject,
            long from,
            boolean withPrevious,
            boolean startIsCompacted,
            Queue<Event> expected) {}

    private final RecordingReader reader;
    private final Endpoint target;
    private final Translation translation;
    private final Calls calls;
    private final Tally tally;
    private final Duration timeout;
    private final Map<Exchange, Watch> watches = new HashMap<>();
    private final Map<Exchange, ResponseStream> observers = new HashMap<>();

    /** The watches whose last recorded response has events of revisions that the target has yet to reach. */
    private final Map<Exchange, Watch> ahead = new LinkedHashMap<>();

    Watches(
            RecordingReader reader,
            Endpoint target,
            Translation translation,
            Calls calls,
            Tally tally,
            Duration timeout) {
        this.reader = reader;
        this.target = target;
        this.translation = translation;
        this.calls = calls;
        this.tally = tally;
        this.timeout = timeout;
    }

    private Message response(Step step) throws IOException {
        return Methods.response(
                step.exchange().method,
                reader.read(step.position(), Entry.Response.class).message());
    }

    void create(Step step) throws IOException, InterruptedException, Difference {
        Exchange call = step.exchange();
        WatchResponse recorded = (WatchResponse) response(step);
        String refusal = recorded.getCancelReason();
        if (refusal.contains("duplicate watch ID")
                || Endpoint.isStaleToken(refusal)
                || (recorded.getCanceled() && call.user.equals(Entry.ADMINISTRATOR))) {
            tally.skip("watches that were refused because of their ID or token");
            return;
        }
        WatchCreateRequest request = ((WatchRequest) call.request(reader)).getCreateRequest();
        long start = request.getStartRevision();
        long from = Math.max(start == 0 ? step.revision() + 1 : start, translation.start() + 1);
        WatchRequest.Builder sent = WatchRequest.newBuilder()
                .setCreateRequest(
                        request.toBuilder().setStartRevision(start <= 0 ? start : translation.toTarget(from)));
        String subject = call.describe(request);
        EventStream stream = new EventStream(
                new ResponseStream(target, call.user, Methods.WATCH, sent.build()), subject, translation, timeout);
        watches.put(
                call,
                new Watch(stream, subject, from, request.getPrevKv(), from < calls.compacted(), new ArrayDeque<>()));
        WatchResponse actual = stream.next("response", "created");
        if (actual.getCanceled() || recorded.getCanceled()) {
            end(call);
        }
        if (actual.getCanceled() != recorded.getCanceled() && call.overlapsAdministration) {
            tally.skip(Tally.OVERLAP);
            return;
        }
        Difference.requireEqual(() -> subject, "response", outcome(recorded), outcome(actual));
        tally.responses++;
    }

    private static WatchResponse outcome(WatchResponse response) {
        return response.toBuilder()
                .clearHeader()
                .clearWatchId()
                .clearCompactRevision()
                .build();
    }

    void receive(Step step) throws IOException, InterruptedException, Difference {
        Watch watch = watches.get(step.exchange());
        WatchResponse recorded = (WatchResponse) response(step);
        for (Event event : recorded.getEventsList()) {
            if (watch != null && event.getKv().getModRevision() >= watch.from()) {
                watch.expected().add(event);
            } else {
                tally.skip("watch events from before the starting state, or of watches that were not repeated");
            }
        }
        if (watch == null) {
            return;
        }
        ahead.put(step.exchange(), watch);
        reached(step.revision());
        if (recorded.getCompactRevision() > 0 && watch.startIsCompacted()) {
            WatchResponse actual = watch.stream().next("response", "cancelled by a compaction");
            if (!actual.getCanceled() || actual.getCompactRevision() == 0) {
                throw new Difference(
                        watch.subject(),
                        "response",
                        "cancelled by a compaction",
                        Translation.comparable(actual, false));
            }
            tally.responses++;
        } else if (recorded.getCompactRevision() > 0
                || !recorded.getCancelReason().isEmpty()) {
            tally.skip("cancellations of watches by the server");
        } else if (recorded.getEventsCount() == 0 && !recorded.getCanceled()) {
            // A progress notification promises that all events up to its revision have been delivered.
            watch.stream().expectNoMore(recorded.getHeader().getRevision());
        }
    }

    /** Compares the recorded events up to the target's revision. */
    void reached(long revision) throws InterruptedException, Difference {
        for (Watch watch : ahead.values()) {
            while (!watch.expected().isEmpty()
                    && watch.expected().element().getKv().getModRevision() <= revision) {
                watch.stream().expect(watch.expected().remove(), watch.withPrevious(), calls.compacted());
                tally.events++;
            }
        }
        ahead.values().removeIf(watch -> watch.expected().isEmpty());
    }

    /** An observer may miss a leader that is replaced at once, so the target may report more leaders than the recording has. */
    void observe(Step step) throws IOException, InterruptedException, Difference {
        Exchange call = step.exchange();
        Message request = call.request(reader);
        KeyValue recorded = ((LeaderResponse) response(step)).getKv();
        if (!observers.containsKey(call) && recorded.getModRevision() < step.revision() && !isCurrent(recorded)) {
            tally.skip(Tally.OVERLAP);
            return;
        }
        ResponseStream stream =
                observers.computeIfAbsent(call, key -> new ResponseStream(target, call.user, call.method, request));
        KeyValue actual;
        do {
            if (!(stream.next(timeout) instanceof LeaderResponse response)) {
                throw new Difference(
                        call.describe(request), "leader", recorded, "nothing within " + timeout.toSeconds() + " s");
            }
            actual = (KeyValue) translation.toRecorded(response.getKv());
        } while (!actual.equals(recorded) && !isCurrent(actual));
        Difference.requireEqual(() -> call.describe(request), "leader", recorded, actual);
        tally.events++;
    }

    private boolean isCurrent(KeyValue recorded) {
        Message response = target.admin(
                Methods.RANGE,
                RangeRequest.newBuilder().setKey(recorded.getKey()).build());
        return ((RangeResponse) translation.toRecorded(response)).getKvsList().contains(recorded);
    }

    void end(Exchange call) {
        Optional.ofNullable(watches.remove(call))
                .ifPresent(watch -> watch.stream().close());
        Optional.ofNullable(observers.remove(call)).ifPresent(ResponseStream::close);
    }

    @Override
    public void close() {
        watches.values().forEach(watch -> watch.stream().close());
        observers.values().forEach(ResponseStream::close);
    }
}
