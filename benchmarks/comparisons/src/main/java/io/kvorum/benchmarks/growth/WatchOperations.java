package io.kvorum.benchmarks.growth;

import static io.kvorum.benchmarks.growth.Session.expect;

import com.google.protobuf.ByteString;
import io.kvorum.api.etcdserverpb.WatchCancelRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import java.util.BitSet;
import java.util.List;
import java.util.function.IntFunction;

/** Many watchers. Watcher number n has the ID n + 1. */
final class WatchOperations {
    private final Streams<WatchResponse> streams;

    private WatchOperations(Session session) {
        streams = new Streams<>(session, "Watch/Watch", WatchResponse.parser());
    }

    static void watchers(Session session, int count) throws InterruptedException {
        WatchOperations watches = new WatchOperations(session);
        Stopwatch stopwatch = session.stopwatch();
        stopwatch.once("create N watchers, each with its own range", () -> {
            watches.create(
                    count,
                    n -> WatchCreateRequest.newBuilder().setKey(session.key(n)).setRangeEnd(session.key(n + 1)));
            watches.awaitCreated(count);
        });
        stopwatch.repeat("put to the event for one of N watchers", () -> {
            session.put(count / 2);
            watches.awaitEvents(1, session::key);
        });
        stopwatch.once("cancel N watchers", () -> watches.cancel(count));

        ByteString shared = session.key(0);
        watches.create(count, n -> WatchCreateRequest.newBuilder().setKey(shared));
        watches.awaitCreated(count);
        stopwatch.repeat("put to the events for all of N watchers", () -> {
            session.put(0);
            watches.awaitEvents(count, n -> shared);
        });
        watches.cancel(count);
    }

    static void resumed(Session session, int count) throws InterruptedException {
        long disconnected = session.put(count);
        session.fill(count);
        WatchOperations watches = new WatchOperations(session);
        session.stopwatch().once("resume N watchers that each missed one event", () -> {
            watches.create(
                    count,
                    n -> WatchCreateRequest.newBuilder().setKey(session.key(n)).setStartRevision(disconnected + 1));
            watches.awaitEvents(count, session::key);
        });
        watches.cancel(count);
    }

    private void create(int count, IntFunction<WatchCreateRequest.Builder> request) {
        for (int n = 0; n < count; n++) {
            streams.send(
                    n,
                    WatchRequest.newBuilder()
                            .setCreateRequest(request.apply(n).setWatchId(n + 1L))
                            .build());
        }
    }

    private void awaitCreated(int count) throws InterruptedException {
        for (int n = 0; n < count; n++) {
            expect("created", true, takeActive().getCreated());
        }
    }

    /** Waits until so many different watchers have each received one event, for their key. */
    private void awaitEvents(int count, IntFunction<ByteString> keyOfWatcher) throws InterruptedException {
        BitSet served = new BitSet();
        for (int received = 0; received < count; ) {
            WatchResponse response = takeActive();
            if (!response.getCreated()) {
                int watcher = (int) response.getWatchId() - 1;
                expect(
                        "events",
                        List.of(keyOfWatcher.apply(watcher)),
                        response.getEventsList().stream()
                                .map(event -> event.getKv().getKey())
                                .toList());
                served.set(watcher);
                received++;
            }
        }
        expect("watchers with an event", count, served.cardinality());
    }

    private WatchResponse takeActive() throws InterruptedException {
        WatchResponse response = streams.take();
        if (response.getCanceled()) {
            throw new IllegalStateException("the server cancelled a watcher: " + response.getCancelReason());
        }
        return response;
    }

    private void cancel(int count) throws InterruptedException {
        for (int n = 0; n < count; n++) {
            streams.send(
                    n,
                    WatchRequest.newBuilder()
                            .setCancelRequest(WatchCancelRequest.newBuilder().setWatchId(n + 1L))
                            .build());
        }
        for (int n = 0; n < count; n++) {
            expect("cancelled", true, streams.take().getCanceled());
        }
    }
}
