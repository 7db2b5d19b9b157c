package io.kvorum.engine.watch;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.EncodedEvents;
import io.kvorum.engine.watch.event.EventForm;
import io.kvorum.engine.watch.event.RevisionEncoder;
import java.util.ArrayList;
import java.util.List;

/**
 * Lagging watchers that want the same from the same revision on, and the answer that they share. Belongs to the watch
 * lane, but while a {@link CatchUpRead} fills it.
 */
final class CatchUpGroup {
    /** Distinct revisions in one answer (R177). */
    static final int REVISIONS_MAX = 1_000;

    /** The heap of an encoded event, besides its bytes. */
    private static final int EVENT_BYTES = 48;

    /** What watchers must have in common. */
    record Key(WatchInterval interval, int form, long next) {}

    private final Key key;
    private final List<Watcher> members = new ArrayList<>();
    private final List<ByteString> events = new ArrayList<>();
    private final List<ByteString> ofRevision = new ArrayList<>();
    private int revisions;
    private long bytes;
    private long revisionBytes;
    private boolean closed;
    private boolean oversized;
    private long through;
    private long compactRevision;

    CatchUpGroup(Key key) {
        this.key = key;
        this.through = key.next() - 1;
    }

    void add(Watcher watcher) {
        members.add(watcher);
    }

    List<Watcher> members() {
        return members;
    }

    long next() {
        return key.next();
    }

    boolean isOpen() {
        return !closed;
    }

    /** Everything up to here is in the answer. */
    long through() {
        return through;
    }

    /** The compaction point that the group fell behind, or 0. */
    long compactRevision() {
        return compactRevision;
    }

    /** Whether the revision after {@link #through} has too many events for this walk, so that {@link LargeResponses} must send them. */
    boolean isOversized() {
        return oversized;
    }

    /**
     * Collects the events of a revision, or of its next part. If they do not fit, the group is closed before that revision.
     *
     * @param revisionBytesMax the heap for the events of this revision
     */
    void collect(RevisionEncoder part, int bytesMax, long revisionBytesMax) {
        for (int i = 0; i < part.count() && !closed; i++) {
            if (key.interval().contains(part.key(i)) && !EventForm.drops(key.form(), part.change(i))) {
                ByteString event = part.event(i, EventForm.withPrevious(key.form()));
                revisionBytes += event == null ? 0 : event.size();
                if (event == null
                        || revisionBytes + (long) EVENT_BYTES * ofRevision.size() > revisionBytesMax
                        || revisions > 0 && bytes + revisionBytes > bytesMax) {
                    oversized = revisions == 0;
                    ofRevision.clear();
                    close(part.revision() - 1);
                } else {
                    ofRevision.add(event);
                }
            }
        }
    }

    /** Adds the collected events of a revision to the answer. */
    void endRevision(long revision) {
        if (!ofRevision.isEmpty()) {
            events.addAll(ofRevision);
            bytes += revisionBytes;
            revisions++;
        }
        ofRevision.clear();
        revisionBytes = 0;
        if (revisions == REVISIONS_MAX) {
            close(revision);
        }
    }

    WatchInterval interval() {
        return key.interval();
    }

    /** Nothing more is added. */
    void close(long lastRevision) {
        closed = true;
        through = Math.max(through, lastRevision);
    }

    /** Its next revision is gone (R171). */
    void fellBehind(long compaction) {
        closed = true;
        compactRevision = compaction;
    }

    EncodedEvents block() {
        return EncodedEvents.of(events);
    }
}
