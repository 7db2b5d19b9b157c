package io.kvorum.engine.watch;

import com.google.protobuf.ByteString;
import io.kvorum.engine.watch.event.EventForm;
import io.kvorum.engine.watch.event.RevisionEncoder;
import io.kvorum.state.mvcc.History;
import io.kvorum.state.mvcc.key.ChangeQuery;
import io.kvorum.state.mvcc.key.KeyInterval;
import io.kvorum.state.mvcc.key.PastChange;
import java.util.Iterator;

/**
 * The selection of events that a watcher reads from the history. Watchers with equal interests get the same events for a revision, so they can share a read.
 *
 * @param form see {@link EventForm}
 * @param wasSynced whether the watcher has been in sync, and may therefore read compacted revisions until they are removed
 */
record Interest(WatchInterval interval, int form, boolean wasSynced) {
    static Interest of(Watcher watcher) {
        return new Interest(watcher.interval, watcher.form, watcher.wasSynced);
    }

    /** The oldest revision whose events can be read. */
    long oldestRevision(History history) {
        return readable(history).compactRevision();
    }

    /** See {@link History#changes}. */
    Iterator<PastChange> changes(History history, long firstRevision, int firstSub, long lastRevision) {
        return readable(history).changes(query(firstRevision, firstSub, lastRevision));
    }

    /** See {@link History#mayHaveChanges}. */
    boolean mayHaveChanges(History history, long firstRevision, long lastRevision) {
        return readable(history).mayHaveChanges(query(firstRevision, 0, lastRevision));
    }

    /** Encodes a change. May block for the disk. */
    ByteString event(History history, PastChange past) {
        ByteString previous = EventForm.withPrevious(form)
                ? RevisionEncoder.previous(readable(history), past.change(), past.revision())
                : null;
        return RevisionEncoder.encode(past.change(), past.revision(), previous);
    }

    private History readable(History history) {
        return wasSynced ? history.retained() : history;
    }

    private ChangeQuery query(long firstRevision, int firstSub, long lastRevision) {
        return new ChangeQuery(
                KeyInterval.of(interval.key(), interval.rangeEnd()),
                EventForm.withPuts(form),
                EventForm.withDeletions(form),
                firstRevision,
                firstSub,
                lastRevision);
    }
}
