package io.kvorum.e2e.stress;

import io.kvorum.api.etcdserverpb.WatchGrpc;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.e2e.fixtures.Requests;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/** Watches all keys, so every revision must arrive. It resumes after a broken stream, and starts afresh after a cancellation. */
final class Watcher implements Consumer<Client> {
    final boolean slow;

    /** The last revision that has arrived completely; 0 before a fresh start. */
    volatile long position;

    Watcher(boolean slow) {
        this.slow = slow;
    }

    @Override
    public void accept(Client client) {
        if (position == 0) {
            position = client.connection.revision();
        }
        int millis = slow ? client.draw.oneOf(100, 300, 1_000, 60_000) : 0;
        boolean fragment = client.draw.percent(50);
        var create =
                Requests.watchAll(position + 1).setFragment(fragment).setPrevKv(fragment && client.draw.percent(40));
        WatchRequest request =
                WatchRequest.newBuilder().setCreateRequest(create).build();
        Iterator<WatchResponse> responses = client.connection.stream(WatchGrpc.getWatchMethod(), request);
        List<Long> revisions = new ArrayList<>();
        while (responses.hasNext() && take(responses.next(), revisions, client.records)) {
            client.pause(millis);
        }
        client.connection.reconnect();
        client.pause(50);
    }

    /** Collects the revision of each event until a response is complete. Returns false if the watch has ended. */
    private boolean take(WatchResponse response, List<Long> revisions, Records records) {
        if (response.getCanceled()) {
            String reason = "cancelled: " + response.getCancelReason();
            records.watchGaps.add(new Records.WatchGap(position, reason, response.getCompactRevision()));
            position = 0;
            return false;
        }
        response.getEventsList().forEach(event -> revisions.add(event.getKv().getModRevision()));
        while (!response.getFragment() && !revisions.isEmpty()) {
            long revision = revisions.get(0);
            int events =
                    (int) revisions.stream().takeWhile(next -> next == revision).count();
            if (revision != position + 1) {
                records.watchGaps.add(new Records.WatchGap(position, "revision " + revision, 0));
            }
            records.countEvents(revision, events);
            revisions.subList(0, events).clear();
            position = revision;
        }
        return true;
    }
}
