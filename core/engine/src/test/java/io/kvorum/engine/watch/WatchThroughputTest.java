package io.kvorum.engine.watch;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.kvorum.api.answer.WatchAnswer;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Watchers of large values keep up with the writes, and catch up with them. */
class WatchThroughputTest {
    private static final String POD = "pod=" + "x".repeat(12_000);

    private final WatchWorld world = new WatchWorld();
    private final FakeWatchClient client = world.open();

    @Test
    void aBacklogIsSentInFewResponses() {
        watch(client, "pod", 0);
        watch(client, "lease", 0);
        world.settle();
        client.take();
        client.read(0);
        for (int i = 0; i < 100; i++) {
            world.commit(POD, "lease=" + i);
        }

        readAll();

        assertThat(revisions(client, 0)).isEqualTo(range(2, 101));
        assertThat(revisions(client, 1)).isEqualTo(range(2, 101));
        assertThat(client.answers()).hasSizeLessThan(20).allSatisfy(response -> {
            assertThat(response.encodedSize()).isLessThan(512 * 1024);
            assertThat(revisions(response)).last().isEqualTo(response.header().revision());
        });
    }

    @Test
    void r186_mergedEventsDoNotOvertakeAProgressNotification() {
        watch(client, "pod", 0);
        world.settle();
        client.take();
        client.read(0);
        for (int i = 0; i < 20; i++) {
            world.commit(POD);
            if (i == 9) {
                client.askProgress();
                world.settle();
            }
        }

        readAll();

        assertThat(client.answers().stream()
                        .takeWhile(response -> response.watchId() != WatchAnswer.NO_WATCHER)
                        .flatMap(response -> revisions(response).stream()))
                .isEqualTo(range(2, 11));
        assertThat(revisions(client, 0)).isEqualTo(range(2, 21));
    }

    @Test
    void catchingUpReadsEachRevisionAboutOnce() {
        for (int i = 0; i < 1_000; i++) {
            world.history.commit(POD);
        }
        FakeWatchClient other = world.open();
        watch(client, "pod", 2);
        watch(other, "lease", 900);
        world.settle();

        assertThat(revisions(client, 0)).isEqualTo(range(2, 1_001));
        assertThat(world.history.changesRead).isLessThan(1_400);
    }

    @Test
    void aWatcherDoesNotWaitForOneThatIsFurtherBehind() {
        for (int i = 0; i < 1_000; i++) {
            world.history.commit(POD);
        }
        world.history.commit("lease=1");
        watch(client, "pod", 2);
        watch(client, "lease", 900);
        world.settle();

        assertThat(client.answers().subList(0, 5))
                .anyMatch(response ->
                        response.watchId() == 1 && !response.events().isEmpty());
    }

    @Test
    void r185_aWatcherCatchesUpAlthoughEachReadOfTheHistoryIsOvertakenByWrites() {
        commitLeases();
        int[] reads = {0};
        world.history.afterRead = () -> {
            // Writes go on while the catch-up lane reads. The watch lane sees them before it sees the result.
            if (world.runtime.lane("watch-catchup", 1).isCurrent() && reads[0]++ < 100) {
                commitLeases();
            }
        };
        watch(client, "lease", 2);
        world.settle();

        assertThat(reads[0]).isBetween(1, 5);
        assertThat(revisions(client, 0)).isEqualTo(range(2, world.history.publishedRevision()));
    }

    private void commitLeases() {
        for (int i = 0; i < 100; i++) {
            world.commitSilently("lease=" + i);
        }
    }

    private void readAll() {
        client.read(Long.MAX_VALUE);
        world.settle();
    }

    private static void watch(FakeWatchClient stream, String key, long start) {
        stream.create(request ->
                request.setKey(ByteString.copyFromUtf8(key)).setPrevKv(true).setStartRevision(start));
    }

    private static List<Long> revisions(FakeWatchClient stream, long watchId) {
        return stream.answers().stream()
                .filter(response -> response.watchId() == watchId)
                .flatMap(response -> revisions(response).stream())
                .toList();
    }

    private static List<Long> revisions(WatchAnswer response) {
        return response.toMessage().getEventsList().stream()
                .map(event -> event.getKv().getModRevision())
                .toList();
    }

    private static List<Long> range(long first, long last) {
        return LongStream.rangeClosed(first, last).boxed().toList();
    }
}
