package io.kvorum.engine;

import static io.kvorum.engine.WatchedMember.ofPrefix;
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.api.Lease;
import io.kvorum.api.etcdserverpb.CompactionRequest;
import io.kvorum.api.etcdserverpb.LeaseGrantRequest;
import io.kvorum.api.etcdserverpb.LeaseRevokeRequest;
import io.kvorum.engine.WatchedMember.Client;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The removal of compacted rows waits for watchers that were in sync and keep reading, but only for a bounded time. */
@Tag("slow")
final class WatchCompactionTest {
    private static final int KEYS = 4_000;
    private static final String VALUE = "v".repeat(4_000);

    private final WatchedMember member = new WatchedMember();
    private final EngineWorld world = member.world;

    @ParameterizedTest
    @ValueSource(strings = {"watch", "watch-catchup"})
    void aWatcherGetsALargeDeletionThatIsCompactedAtOnce(String slowLane) {
        member.fill("/a/", KEYS, "old", 0);
        Client client = member.watch(ofPrefix("/a/").setPrevKv(true));
        world.node(1).runtime().setLaneDelay(slowLane, Duration.ofSeconds(2));

        member.deletePrefix("/a/");
        compactAfterAPut();
        world.run(Duration.ofSeconds(30));

        assertThat(client.isCancelled()).isFalse();
        assertThat(client.events())
                .hasSize(KEYS)
                .allMatch(event -> event.getPrevKv().getValue().size() == 3);
        assertThat(member.rowsStored()).isEqualTo(1);
    }

    @Test
    void aWatcherOfUntouchedKeysStaysInSyncWithoutReading() {
        Lease leases = world.node(1).service(Lease.class);
        world.call(
                leases::grant,
                LeaseGrantRequest.newBuilder().setID(7).setTTL(600).build());
        member.fill("/agents/", KEYS / 2, "", 7);
        member.fill("/workers/", KEYS / 2, "", 7);
        Client client = member.watch(ofPrefix("/config"));
        world.node(1).runtime().setLaneDelay("watch", Duration.ofSeconds(2));

        world.call(leases::revoke, LeaseRevokeRequest.newBuilder().setID(7).build());
        compactAfterAPut();
        member.keys.put("/config", "new");
        world.run(Duration.ofSeconds(30));

        assertThat(client.isCancelled()).isFalse();
        assertThat(client.events()).hasSize(1);
        assertThat(member.rowsRead).isZero();
    }

    @Test
    void aSlowReaderSurvivesWhileNewRequestsSeeTheCompaction() {
        Client slow = behindALargeDeletion();
        long compacted = compactAfterAPut();

        Client late = member.watch(ofPrefix("/a/").setStartRevision(compacted - 1));
        assertThat(late.responses.elements.get(1).compactRevision()).isEqualTo(compacted);
        for (int i = 0; i < 20; i++) {
            world.run(Duration.ofSeconds(8));
            slow.read(1);
        }

        assertThat(slow.isCancelled()).isFalse();
        assertThat(slow.events()).hasSize(KEYS);
        assertThat(member.rowsStored()).isEqualTo(1);
    }

    @Test
    void aWatcherThatStopsReadingDelaysTheRemovalForTenSeconds() {
        Client stalled = behindALargeDeletion();
        long compacted = compactAfterAPut();

        world.run(Duration.ofSeconds(9));
        assertThat(member.rowsStored()).isEqualTo(2 * KEYS + 1);
        world.run(Duration.ofSeconds(3));
        assertThat(member.rowsStored()).isEqualTo(1);

        stalled.read(Integer.MAX_VALUE);
        world.simulation.settle();
        assertThat(stalled.responses.elements)
                .last()
                .satisfies(response -> assertThat(response.compactRevision()).isEqualTo(compacted));
    }

    @Test
    void aWatcherThatStoppedLongAgoDelaysNothing() {
        behindALargeDeletion();
        world.run(Duration.ofMinutes(1));

        compactAfterAPut();
        world.run(Duration.ofSeconds(2));

        assertThat(member.rowsStored()).isEqualTo(1);
    }

    @Test
    void r104_aWatcherThatStopsReadingDoesNotLetAPhysicalCompactionTimeOut() {
        behindALargeDeletion();
        long revision = member.keys.put("/other", "").getHeader().getRevision();
        long start = world.simulation.nanoseconds();

        world.call(
                member.keys.kv()::compact,
                CompactionRequest.newBuilder()
                        .setRevision(revision)
                        .setPhysical(true)
                        .build());

        assertThat(member.rowsStored()).isEqualTo(1);
        assertThat(Duration.ofNanos(world.simulation.nanoseconds() - start)).isLessThan(Duration.ofSeconds(4));
    }

    @Test
    void aReaderThatNeverCatchesUpDelaysTheRemovalForFiveMinutes() {
        Client slow = member.watch(ofPrefix("/a"));
        slow.read(0);
        for (int i = 0; i < 1_500; i++) {
            member.keys.put("/a", "");
        }
        compactAfterAPut();

        for (int second = 0; second < 310; second += 5) {
            assertThat(member.rowsStored()).isEqualTo(second <= 300 ? 1_501 : 2);
            world.run(Duration.ofSeconds(5));
            slow.read(1);
        }
    }

    @Test
    void aWatcherThatWasNeverInSyncDelaysNothing() {
        member.fill("/a/", KEYS, VALUE, 0);
        member.deletePrefix("/a/");
        Client client = member.new Client();
        client.read(0);
        client.watch(ofPrefix("/a/").setStartRevision(2));

        compactAfterAPut();
        world.run(Duration.ofSeconds(2));

        assertThat(member.rowsStored()).isEqualTo(1);
    }

    /** Returns a client that was in sync, and has not read any fragment of the deletion. */
    private Client behindALargeDeletion() {
        member.fill("/a/", KEYS, VALUE, 0);
        Client client = member.watch(ofPrefix("/a/").setPrevKv(true).setFragment(true));
        client.read(0);
        member.deletePrefix("/a/");
        return client;
    }

    private long compactAfterAPut() {
        long revision = member.keys.put("/other", "").getHeader().getRevision();
        member.keys.compact(revision);
        return revision;
    }
}
