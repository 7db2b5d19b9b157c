package io.kvorum.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.error.ErrorCode;
import io.kvorum.api.etcdserverpb.WatchCreateRequest;
import io.kvorum.api.etcdserverpb.WatchRequest;
import io.kvorum.api.etcdserverpb.WatchResponse;
import io.kvorum.api.mvccpb.Event;
import io.kvorum.api.mvccpb.KeyValue;
import io.kvorum.client.error.CompactedException;
import io.kvorum.client.http2.FakeMember;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The life of a watch against a model: the application sees a prefix of the history, and then at most one end. The seed chooses where the
 * member's streams fail, whether the application polls with short deadlines or has callbacks, and what ends the watch when.
 */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
final class WatchLifeTest {
    private static final long FIRST = FakeMember.HEADER.getRevision() + 1;
    private static final int EVENTS = 12;

    private enum Stop {
        CLOSE_WATCH,
        CLOSE_CLIENT,
        COMPACTION
    }

    @AutoClose
    private final FakeMember member = new FakeMember();

    /** The revisions that the application has received, and the reasons for the end, in order. */
    private final List<Object> seen = new CopyOnWriteArrayList<>();

    private final Semaphore received = new Semaphore(0);
    private final CompletableFuture<Throwable> end = new CompletableFuture<>();

    WatchLifeTest() throws IOException {}

    static LongStream seeds() {
        return LongStream.range(0, Long.getLong("kvorum.client.seeds", 40));
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void aWatchDeliversAPrefixOfTheHistoryAndEndsAtMostOnce(long seed) throws Exception {
        SplittableRandom random = new SplittableRandom(seed);
        Stop stop = Stop.values()[random.nextInt(Stop.values().length)];
        boolean polls = random.nextBoolean();
        SplittableRandom failures = random.split();
        member.on("Watch", stream -> serve(stream, failures, stop == Stop.COMPACTION));
        int eventsMax = EVENTS;
        try (EtcdClient client = TestClients.to(member.endpoint()).build()) {
            Watcher watcher = polls
                    ? startPolling(client, random.split())
                    : client.watch(WatchCreateRequest.getDefaultInstance(), this::changed, this::ended);
            received.acquire(random.nextInt(EVENTS + 1));
            if (stop == Stop.CLOSE_WATCH) {
                watcher.close();
                // A callback may be about to begin, but a polling thread may still read what has arrived.
                eventsMax = polls ? EVENTS : Math.min(EVENTS, seen.size() + 1);
            } else if (stop == Stop.CLOSE_CLIENT) {
                client.close("the test has closed it");
                assertThat(end.get()).hasMessage("the test has closed it");
            } else {
                assertThat(end.get()).isInstanceOf(CompactedException.class);
                member.calls.get(member.calls.size() - 1).reset.get();
            }
            if (polls) {
                end.get();
            }
        }

        int ends = stop == Stop.CLOSE_WATCH && !polls ? 0 : 1;
        List<Object> all = List.copyOf(seen);
        int events = all.size() - ends;
        assertThat(events).isBetween(stop == Stop.COMPACTION ? EVENTS : 0, eventsMax);
        assertThat(all.subList(0, events))
                .isEqualTo(LongStream.range(FIRST, FIRST + events).boxed().toList());
        assertThat(all.subList(events, all.size())).allMatch(Throwable.class::isInstance);
    }

    /** Sends the history from the requested revision. The first three streams may fail on the way. */
    private synchronized void serve(FakeMember.Call stream, SplittableRandom random, boolean compacts)
            throws IOException {
        long start = WatchRequest.parseFrom(stream.request).getCreateRequest().getStartRevision();
        stream.send(WatchResponse.newBuilder()
                .setHeader(FakeMember.HEADER)
                .setCreated(true)
                .build());
        for (long revision = start == 0 ? FIRST : start; revision < FIRST + EVENTS; revision++) {
            switch (member.count("Watch") > 3 ? -1 : random.nextInt(24)) {
                case 0 -> stream.cut();
                case 1 -> stream.fail(14, ErrorCode.STOPPED.text());
                case 2 -> stream.endWithoutTrailers();
                default -> {
                    stream.send(WatchResponse.newBuilder()
                            .addEvents(Event.newBuilder()
                                    .setKv(KeyValue.newBuilder().setModRevision(revision)))
                            .build());
                    continue;
                }
            }
            return;
        }
        if (compacts) {
            stream.send(WatchResponse.newBuilder()
                    .setCanceled(true)
                    .setCompactRevision(100)
                    .build());
        }
    }

    /** A deadline that passes loses nothing, even while the watch is reconnecting. */
    private Watcher startPolling(EtcdClient client, SplittableRandom random) {
        Watcher watcher = client.watch(WatchCreateRequest.getDefaultInstance());
        new Thread(() -> {
                    try {
                        while (true) {
                            watcher.next(Duration.ofNanos(1L << random.nextInt(10, 24)))
                                    .ifPresent(this::changed);
                        }
                    } catch (RuntimeException reason) {
                        ended(reason);
                    }
                })
                .start();
        return watcher;
    }

    private void changed(WatchResponse response) {
        seen.add(response.getEvents(0).getKv().getModRevision());
        received.release();
    }

    private void ended(Throwable reason) {
        seen.add(reason);
        end.complete(reason);
        received.release(EVENTS);
    }
}
