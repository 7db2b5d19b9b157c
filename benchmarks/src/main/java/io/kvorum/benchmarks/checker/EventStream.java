package io.kvorum.benchmarks.checker;

import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.benchmarks.endpoint.ResponseStream;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

/** A watch on the target, whose events are compared one at a time, however they are batched. */
final class EventStream implements AutoCloseable {
    private final ResponseStream stream;
    private final String subject;
    private final Translation translation;
    private final Duration timeout;
    private final Queue<Event> received = new ArrayDeque<>();

    EventStream(ResponseStream stream, String subject, Translation translation, Duration timeout) {
        this.stream = stream;
        this.subject = subject;
        this.translation = translation;
        this.timeout = timeout;
    }

    /** Returns the next response, or throws a difference that says what was expected. */
    WatchResponse next(String field, Object expected) throws InterruptedException, Difference {
        if (stream.next(timeout) instanceof WatchResponse response) {
            response.getEventsList().forEach(event -> received.add((Event) translation.toRecorded(event)));
            return response;
        }
        throw new Difference(subject, field, expected, "nothing within " + timeout.toSeconds() + " s");
    }

    /** Compares the next event. The target has been compacted up to the given recorded revision. */
    void expect(Event recorded, boolean withPrevious, long compacted) throws InterruptedException, Difference {
        while (received.isEmpty()) {
            WatchResponse response = next("event", recorded);
            if (response.getCanceled()) {
                throw new Difference(subject, "event", recorded, Translation.comparable(response, false));
            }
        }
        Event actual = received.remove();
        if (!recorded.getKv().getKey().equals(actual.getKv().getKey())
                || recorded.getKv().getModRevision() != actual.getKv().getModRevision()) {
            throw new Difference(subject, "event", recorded, actual);
        }
        // A server leaves out a previous value that it has compacted, and its compactions need not have been recorded.
        boolean mayBeCompacted = !recorded.hasPrevKv()
                || (!actual.hasPrevKv() && recorded.getKv().getModRevision() <= compacted);
        if (withPrevious && recorded.getKv().getVersion() != 1 && mayBeCompacted) {
            recorded = recorded.toBuilder().clearPrevKv().build();
            actual = actual.toBuilder().clearPrevKv().build();
        }
        Difference.requireEqual(() -> subject, "event", recorded, actual);
    }

    /** Requires that no further event up to a revision has arrived. */
    void expectNoMore(long revision) throws InterruptedException, Difference {
        while (received.isEmpty() && stream.isReady()) {
            next("event", "none");
        }
        if (!received.isEmpty() && received.element().getKv().getModRevision() <= revision) {
            throw new Difference(subject, "event", "none", received.element());
        }
    }

    @Override
    public void close() {
        stream.close();
    }
}
