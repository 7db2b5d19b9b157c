package io.kvorum.engine;

import static io.kvorum.engine.EngineWorld.bytes;
import static io.kvorum.engine.WatchedMember.longKey;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.Lease;
import io.kvorum.api.answer.WatchAnswer;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.api.etcdserverpb.TxnRequest;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.engine.WatchedMember.Client;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Mixes large and small revisions, compactions, and watchers with random ranges, filters and start revisions, and compares what they
 * receive with a model. {@code -Dkvorum.watches.runs} sets the number of seeds.
 */
@Tag("slow")
final class RandomWatchesTest {
    private static final int KEYS = 6_000;
    private static final int STEPS = 120;
    private static final long LEASE = 7;

    /** A large response is read twice, and a slow client's stream discards what it has no room for. */
    private static final int ROWS_PER_EVENT_MAX = 3;

    /** One watcher, and what the model knows about it. */
    private static final class Expectation {
        final Client client;
        final WatchCreateRequest request;

        /** The compaction revision when it was requested. */
        final long compacted;

        /** Whether it has certainly been in sync. */
        boolean wasSynced;

        /** Whether a compaction may have removed its events: before it was in sync, or while its client had stopped reading. */
        boolean mayBeCancelled;

        Expectation(Client client, WatchCreateRequest request, long compacted) {
            this.client = client;
            this.request = request;
            this.compacted = compacted;
        }
    }

    private final WatchedMember member = new WatchedMember();
    private final EngineWorld world = member.world;
    private final WatchModel model = new WatchModel();
    private final List<Client> clients =
            IntStream.range(0, 4).mapToObj(number -> member.new Client()).toList();
    private final List<Expectation> watchers = new ArrayList<>();
    private SplittableRandom random = new SplittableRandom(0);
    private long compacted;

    static LongStream seeds() {
        long first = Long.getLong("kvorum.watches.seed", 1);
        return LongStream.range(first, first + Integer.getInteger("kvorum.watches.runs", 4));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void r171_r176_r178_watchersReceiveWhatTheModelSaysAndReadLittleElse(long seed) {
        random = new SplittableRandom(seed);
        grantLease();
        for (int i = 0; i < STEPS; i++) {
            step(i);
        }
        letAllCatchUp();

        long rowsNeeded = watchers.stream().mapToLong(this::verify).sum();
        assertThat(member.rowsRead).isLessThanOrEqualTo(ROWS_PER_EVENT_MAX * rowsNeeded + 100L * watchers.size());
        assertThat(model.revision()).isEqualTo(member.keys.revision());
    }

    private void step(int number) {
        // Every run has large revisions, with a few steps between the puts and their deletion.
        if (number % 40 == 10) {
            for (int first = 0; first < KEYS; first += 100) {
                put(first, 100, random.nextInt(4) > 0 ? LEASE : 0);
            }
        } else if (number % 40 == 25) {
            deleteMost();
        }
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> put(random.nextInt(KEYS), 1 + random.nextInt(1 << random.nextInt(7)), 0);
            case 3 -> delete(random.nextInt(KEYS), 1 << random.nextInt(9));
            case 4, 5, 6 -> watch();
            case 7 -> compact();
            case 8 -> anyClient().read(random.nextInt(3));
            case 9 ->
                world.node(1)
                        .runtime()
                        .setLaneDelay(
                                random.nextBoolean() ? "watch" : "watch-catchup",
                                Duration.ofMillis(random.nextInt(3) * 5L));
            case 10 -> letAllCatchUp();
            default -> {
                if (random.nextInt(4) == 0) {
                    stopReading(anyClient());
                }
            }
        }
    }

    private Client anyClient() {
        return clients.get(random.nextInt(clients.size()));
    }

    private void put(int first, int count, long lease) {
        List<String> keys = IntStream.range(first, first + count)
                .mapToObj(i -> longKey("/", i))
                .toList();
        String value = "v".repeat(random.nextInt(200));
        TxnRequest.Builder transaction = TxnRequest.newBuilder();
        keys.forEach(key ->
                transaction.addSuccess(KeyCalls.op(KeyCalls.putting(key, value).setLease(lease))));
        member.keys.txn(transaction);
        model.put(keys, value, lease);
    }

    private void delete(int first, int count) {
        String from = longKey("/", first);
        String to = longKey("/", first + count);
        world.call(
                member.keys.kv()::deleteRange,
                KeyCalls.deleting(from).setRangeEnd(bytes(to)).build());
        model.delete(pair -> pair.getKey().toStringUtf8().compareTo(from) >= 0
                && pair.getKey().toStringUtf8().compareTo(to) < 0);
    }

    private void deleteMost() {
        if (random.nextBoolean()) {
            delete(random.nextInt(500), KEYS - 1_000);
        } else {
            world.call(
                    world.node(1).service(Lease.class)::revoke,
                    LeaseRevokeRequest.newBuilder().setID(LEASE).build());
            model.delete(pair -> pair.getLease() == LEASE);
            grantLease();
        }
        if (random.nextBoolean()) {
            put(0, 1, 0);
            compactAt(model.revision());
        }
    }

    private void grantLease() {
        world.call(
                world.node(1).service(Lease.class)::grant,
                LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(1_000_000).build());
    }

    private void compact() {
        if (compacted < model.revision()) {
            compactAt(random.nextLong(compacted, model.revision()) + 1);
        }
    }

    private void compactAt(long revision) {
        member.keys.compact(revision);
        compacted = revision;
        watchers.forEach(watcher -> watcher.mayBeCancelled |= !watcher.wasSynced);
    }

    private void watch() {
        int first = random.nextInt(KEYS >> random.nextInt(6));
        WatchCreateRequest.Builder request = WatchCreateRequest.newBuilder().setKey(bytes(longKey("/", first)));
        if (random.nextInt(5) > 0) {
            request.setRangeEnd(bytes(longKey("/", first + (1 << random.nextInt(14)))));
        }
        if (random.nextInt(4) == 0) {
            request.addFiltersValue(random.nextInt(2));
        }
        request.setPrevKv(random.nextInt(3) == 0).setFragment(random.nextBoolean());
        if (!watchers.isEmpty() && random.nextInt(4) == 0) {
            request = watchers.get(random.nextInt(watchers.size())).request.toBuilder();
        }
        request.setWatchId(watchers.size() + 1L)
                .setStartRevision(
                        random.nextInt(3) == 0 ? 0 : random.nextLong(Math.max(1, compacted - 3), model.revision() + 5));
        watchers.add(new Expectation(anyClient().watch(request), request.build(), compacted));
    }

    private void letAllCatchUp() {
        clients.forEach(client -> client.read(Integer.MAX_VALUE));
        world.run(Duration.ofSeconds(5));
        watchers.forEach(watcher -> watcher.wasSynced = true);
    }

    private void stopReading(Client stopped) {
        clients.forEach(client -> client.read(client == stopped ? 0 : Integer.MAX_VALUE));
        world.run(Duration.ofSeconds(15));
        watchers.forEach(watcher -> watcher.mayBeCancelled |= watcher.client == stopped);
        compact();
        world.run(Duration.ofSeconds(5));
        letAllCatchUp();
    }

    /** Returns the number of rows that the watcher has received, previous values included. */
    private long verify(Expectation watcher) {
        WatchCreateRequest request = watcher.request;
        List<WatchAnswer> responses = watcher.client.responses.elements.stream()
                .filter(response -> response.watchId() == request.getWatchId())
                .toList();
        assertThat(responses.get(0).created()).isTrue();
        long first =
                request.getStartRevision() == 0 ? responses.get(0).header().revision() + 1 : request.getStartRevision();
        List<Event> expected = model.eventsOf(request, first);
        int received = 0;
        long rows = 0;
        for (WatchAnswer response : responses.subList(1, responses.size())) {
            for (Event event : response.toMessage().getEventsList()) {
                Event right = expected.get(received++);
                boolean mayLackPrevious =
                        watcher.mayBeCancelled || right.getKv().getModRevision() <= watcher.compacted;
                boolean hasPrevious = request.getPrevKv() && (event.hasPrevKv() || !mayLackPrevious);
                assertThat(event)
                        .isEqualTo(
                                hasPrevious
                                        ? right
                                        : right.toBuilder().clearPrevKv().build());
                rows += event.hasPrevKv() ? 2 : 1;
            }
            if (!response.canceled() && !response.fragment() && received < expected.size()) {
                assertThat(expected.get(received).getKv().getModRevision())
                        .as("a response ends with a whole revision")
                        .isGreaterThan(expected.get(received - 1).getKv().getModRevision());
            }
        }
        WatchAnswer last = responses.get(responses.size() - 1);
        if (first < watcher.compacted) {
            assertThat(responses).hasSize(2);
            assertThat(last.compactRevision()).isGreaterThanOrEqualTo(watcher.compacted);
        } else if (last.canceled()) {
            assertThat(watcher.mayBeCancelled)
                    .as("may watcher %d be cancelled", request.getWatchId())
                    .isTrue();
            assertThat(last.compactRevision()).isBetween(first + 1, compacted);
        } else {
            assertThat(received).isEqualTo(expected.size());
        }
        return rows;
    }
}
