package io.kvorum.client;

import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import java.util.List;
import java.util.Optional;

/** How much of the history a watch has seen. One thread. */
final class WatchPosition {
    /** The first revision that is not seen wholly; 0 for the next one that the cluster makes. */
    private long next;

    /** How many events of that revision are seen: long answers come in parts. */
    private int seen;

    /** Events of a watch that went on at another member, and which the caller has. */
    private int toDrop;

    WatchPosition(long start) {
        next = start;
    }

    /** Where a watch begins that goes on. */
    long next() {
        toDrop = seen;
        return next;
    }

    /** Notes what has come, and gives what of it is new; empty for events that were all seen. */
    Optional<WatchResponse> passed(WatchResponse response) {
        if (response.getCreated()) {
            next = next == 0 ? response.getHeader().getRevision() + 1 : next;
            return Optional.of(response);
        }
        int count = response.getEventsCount();
        if (count == 0) {
            // Progress: the member has sent everything up to this revision.
            if (response.getHeader().getRevision() >= next) {
                moveTo(response.getHeader().getRevision() + 1);
            }
            return Optional.of(response);
        }
        List<Event> events = response.getEventsList();
        int old = 0;
        while (toDrop > 0 && old < count && events.get(old).getKv().getModRevision() == next) {
            old++;
            toDrop--;
        }
        long last = events.get(count - 1).getKv().getModRevision();
        if (!response.getFragment()) {
            moveTo(last + 1);
        } else {
            int ofLast = 0;
            for (int i = count - 1; i >= old && events.get(i).getKv().getModRevision() == last; i--) {
                ofLast++;
            }
            seen = last == next ? seen + ofLast : ofLast;
            next = last;
        }
        if (old == 0) {
            return Optional.of(response);
        }
        List<Event> unseen = events.subList(old, count);
        return unseen.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        response.toBuilder().clearEvents().addAllEvents(unseen).build());
    }

    private void moveTo(long revision) {
        next = revision;
        seen = 0;
        toDrop = 0;
    }
}
