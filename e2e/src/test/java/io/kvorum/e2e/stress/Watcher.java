package io.kvorum.e2e.stress;

import static io.kvorum.e2e.stress.Conditions.MIB;

import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.kvorum.api.etcdserverpb.WatchGrpc;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.testing.Await;
import io.kvorum.testing.TestMember;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Keeps one watch, which it resumes after a broken stream and replaces after a cancellation. Others come and go on the same stream. */
final class Watcher {
    /** A watcher is starved if it gets nothing while its member answers so many reads, at most ten per second. */
    private static final int READS_MAX = 600;

    private Watcher() {}

    static void watch(Client client) {
        Watch main = client.watch == null ? start(client, client.kind == ClientKind.KEY_WATCHER) : client.watch;
        client.watch = main;
        try {
            var stub = WatchGrpc.newBlockingV2Stub(client.connection.loggedIn());
            follow(client, main, stub.watch());
        } catch (StatusException | InterruptedException | TimeoutException ended) {
            throw Status.fromThrowable(ended).asRuntimeException();
        }
        client.connection.reconnect();
        client.pause(50);
    }

    /** A watcher that reads gets the next event, or all that have happened so far. Time counts only while its member serves reads. */
    static void requireProgress(Client client, boolean completely) {
        Watch current = client.watch;
        TestMember member = client.connection.member();
        if (client.slow || current == null) {
            return;
        }
        long due = current.due(client.history.newest.get());
        long goal = completely ? due : Math.min(due, current.position + 1);
        Map<Long, Integer> readsAt = new HashMap<>();
        try (Connection reader = new Connection(client.run, List.of(member))) {
            Await.until(Duration.ofMinutes(10), () -> describe(client, goal, readsAt), () -> {
                client.run.requireUnbroken();
                client.pause(100);
                boolean served = reader.attempt(reader::revision).isOk();
                int reads = readsAt.merge(current.position, served ? 1 : 0, Integer::sum);
                String starved = "%s at %s is starved at revision %d of %d";
                Watch.PROMISE.require(reads < READS_MAX, starved, client.kind, member.name(), current.position, goal);
                boolean healthy = client.run.members.isHealthy(member) && client.run.members.hasHealthyMajority();
                return current.position >= goal || !current.equals(client.watch) || !healthy;
            });
        }
    }

    private static String describe(Client client, long goal, Map<Long, Integer> readsAt) {
        return "%s at %s (gateway: %s) reaches revision %d; reads at each position: %s; its thread: %s"
                .formatted(
                        client.kind,
                        client.connection.member().name(),
                        client.connection.viaGateway,
                        goal,
                        readsAt,
                        List.of(client.thread.getStackTrace()));
    }

    private static Watch start(Client client, boolean narrow) {
        int first = narrow ? client.anyNumber() / client.data.batch() * client.data.batch() : Watch.ALL;
        long back = client.draw.oneOf(0, 0, client.draw.longTail(1, narrow ? 1_000 : 20));
        return new Watch(client.history, client.data, first, Math.max(1, client.history.newest.get() - back));
    }

    /** Later writes need a timeout, because grpc-java reports a lost connection only after the buffered responses have been read. */
    private static void follow(Client client, Watch main, BlockingClientCall<WatchRequest, WatchResponse> call)
            throws StatusException, InterruptedException, TimeoutException {
        Draw draw = client.draw;
        boolean fragment = draw.percent(50);
        call.write(main.create(1, fragment, draw.percent(fragment || client.data.length() < MIB ? 40 : 0)));
        int pauses = draw.oneOf(2, 10, Integer.MAX_VALUE, Integer.MAX_VALUE, Integer.MAX_VALUE);
        Map<Long, Watch> others = new HashMap<>();
        long id = 1;
        for (WatchResponse response = call.read(); response != null; response = call.read()) {
            // The response to a progress request has no watch ID, nor has a refusal.
            Watch other = others.get(response.getWatchId());
            if (other != null && !other.take(response)) {
                others.clear();
            } else if (Math.abs(response.getWatchId()) == 1 && !main.take(response)) {
                client.watch = null;
                return;
            }
            for (int i = 0; i < pauses && client.slow && !client.isStopping(); i++) {
                client.pause(100);
            }
            while (client.stalled && !client.isStopping()) {
                client.pause(10);
            }
            if (client.kind == ClientKind.FITFUL_WATCHER && draw.percent(3)) {
                client.pause(draw.percent(15) ? draw.longTail(50, 1_500) : 0);
                var request = WatchRequest.newBuilder();
                request.getProgressRequestBuilder();
                call.write(request.build(), 10, TimeUnit.SECONDS);
                if (others.remove(id - 2) != null) {
                    request.getCancelRequestBuilder().setWatchId(id - 2);
                    call.write(request.build(), 10, TimeUnit.SECONDS);
                }
                Watch added = start(client, true);
                others.put(++id, added);
                call.write(added.create(id, true, draw.percent(40)), 10, TimeUnit.SECONDS);
            } else if (client.kind == ClientKind.KEY_WATCHER && draw.percent(10)) {
                client.watch = draw.percent(50) ? main : null;
                return;
            }
        }
    }
}
