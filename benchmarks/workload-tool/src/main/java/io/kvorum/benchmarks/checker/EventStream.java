package io.kvorum.benchmarks.checker;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchProgressRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.benchmarks.endpoint.Endpoint;
import io.kvorum.benchmarks.endpoint.Exchange;
import io.kvorum.benchmarks.recording.Methods;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.HashSet;
import java.util.List;
import java.util.Queue;
import java.util.Set;

/** A watch on the target, whose events are compared one at a time, however they are batched. */
final class EventStream implements AutoCloseable {
    private static final Duration PROGRESS_INTERVAL = Duration.ofMillis(100);
    private static final Message PROGRESS = WatchRequest.newBuilder()
            .setProgressRequest(WatchProgressRequest.getDefaultInstance())
            .build();

    final String subject;

    /** The first recorded revision whose events the target can deliver. */
    final long from;

    final boolean startIsCompacted;
    private final Context context;
    private final WatchCreateRequest request;
    private final Exchange stream;
    private final Queue<Event> expected = new ArrayDeque<>();
    private final Queue<Event> received = new ArrayDeque<>();
    private boolean cancelled;

    /** The first revision with events that the recorded client may not have received, and those left of the revision before it. */
    private long unreadFrom;

    private Set<Event> unread = new HashSet<>();

    /** @param request with the recorded revision */
    EventStream(Context context, String user, String subject, WatchCreateRequest request) {
        this.context = context;
        this.subject = subject;
        this.request = request;
        long start = request.getStartRevision();
        from = Math.max(start == 0 ? context.revision() + 1 : start, context.start() + 1);
        unreadFrom = from;
        startIsCompacted = from < context.compacted;
        var sent = request.toBuilder().setStartRevision(start <= 0 ? start : context.translation.floor(from));
        stream = new Exchange(
                context.target,
                user,
                Methods.WATCH,
                WatchRequest.newBuilder().setCreateRequest(sent).build());
    }

    /** Returns the next response, or throws a difference that says what was expected. */
    WatchResponse next(String field, Object recorded) throws Difference {
        WatchResponse response = (WatchResponse) context.next(stream, subject, field, recorded);
        received.addAll(response.getEventsList());
        cancelled |= response.getCanceled();
        return response;
    }

    /** Adds recorded events for {@link #compareDue}. More events of the last revision follow a fragment. */
    void expect(List<Event> events, boolean fragment) {
        expected.addAll(events);
        events.forEach(event -> unreadFrom = event.getKv().getModRevision() + (fragment ? 0 : 1));
    }

    /** Whether it expects events of revisions that the target has yet to reach. */
    boolean isAhead() {
        return !expected.isEmpty();
    }

    /** Compares the expected events up to the target's revision, and returns their number. */
    int compareDue() throws Difference {
        int count = 0;
        for (; isAhead() && expected.element().getKv().getModRevision() <= context.revision(); count++) {
            compare(expected.remove());
        }
        return count;
    }

    private void compare(Event recorded) throws Difference {
        while (received.isEmpty()) {
            WatchResponse response = next("event", recorded);
            if (response.getCanceled()) {
                throw new Difference(subject, "event", recorded, Difference.comparable(response, false));
            }
        }
        Event actual = received.remove();
        if (!recorded.getKv().getKey().equals(actual.getKv().getKey())
                || recorded.getKv().getModRevision() != actual.getKv().getModRevision()) {
            throw new Difference(subject, "event", recorded, actual);
        }
        // A server leaves out a previous value that it has compacted, and its compactions need not have been recorded.
        boolean mayBeCompacted = !recorded.hasPrevKv()
                || (!actual.hasPrevKv() && recorded.getKv().getModRevision() <= context.compacted);
        if (request.getPrevKv() && recorded.getKv().getVersion() != 1 && mayBeCompacted) {
            recorded = recorded.toBuilder().clearPrevKv().build();
            actual = actual.toBuilder().clearPrevKv().build();
        }
        Difference.requireEqual(() -> subject, "event", recorded, actual);
    }

    /** Requires that no further event up to a revision has arrived. */
    void expectNoMore(long revision) throws Difference {
        while (received.isEmpty() && stream.isReady()) {
            next("event", "none");
        }
        if (!received.isEmpty() && received.element().getKv().getModRevision() <= revision) {
            throw new Difference(subject, "event", "none", received.element());
        }
    }

    /** Reads what the target sends after the last recorded event, up to a progress notification, and closes the watch. */
    void finish() throws IOException, Difference {
        // etcd ignores a progress request while the watcher is behind, and before the watch's first revision.
        long attempts = from > context.revision() ? 0 : context.timeout.dividedBy(PROGRESS_INTERVAL);
        try (stream) {
            boolean more = true;
            while (more || !received.isEmpty()) {
                if (!received.isEmpty()) {
                    requireUnread(received.remove());
                } else if (stream.isReady()) {
                    // A change to users may have ended the stream.
                    more = !stream.hasEnded() && next("event", "none").getEventsCount() > 0;
                } else if (!cancelled && attempts-- > 0) {
                    stream.send(PROGRESS).waitFor(stream::isReady, PROGRESS_INTERVAL);
                } else {
                    more = false;
                }
            }
        }
    }

    /** The recorded client may have stopped reading early. A further event must then be a recorded change that the watch selects. */
    private void requireUnread(Event event) throws IOException, Difference {
        long revision = event.getKv().getModRevision();
        if (revision >= unreadFrom && revision <= context.revision()) {
            unread = new HashSet<>(context.change(revision).events());
            unreadFrom = revision + 1;
        }
        if (!selects(event) || !unread.remove(event.toBuilder().clearPrevKv().build())) {
            throw new Difference(subject, "event", "none", event);
        }
        context.result.skip("watch events that the recorded client had not yet received when its watch ended");
    }

    private boolean selects(Event event) {
        var order = ByteString.unsignedLexicographicalComparator();
        ByteString key = event.getKv().getKey();
        ByteString end =
                request.getRangeEnd().isEmpty() ? request.getKey().concat(Endpoint.ALL_KEYS) : request.getRangeEnd();
        // A filter has the number of the type of event that it removes.
        return !request.getFiltersValueList().contains(event.getTypeValue())
                && order.compare(request.getKey(), key) <= 0
                && (end.equals(Endpoint.ALL_KEYS) || order.compare(key, end) < 0);
    }

    @Override
    public void close() {
        stream.close();
    }
}
