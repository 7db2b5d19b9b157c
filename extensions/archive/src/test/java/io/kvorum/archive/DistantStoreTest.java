package io.kvorum.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.archive.ArchivedCluster.Leader;
import io.kvorum.archive.recovery.Target;
import io.kvorum.archive.store.MemoryStore;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Maintenance when every request takes 300 ms. Time is counted in round trips, and the leader uploads one segment during each. */
final class DistantStoreTest {
    private static final int ROUND_TRIPS_PER_MINUTE = 200;
    private static final int PAGE_OBJECTS = 1000;

    private final DistantStore store = new DistantStore();
    private final ArchivedCluster cluster = new ArchivedCluster(store);
    private final Leader leader = cluster.new Leader(cluster.archive, ArchivedCluster.ID, Map.of());

    @Test
    void mergingKeepsUp() throws IOException {
        assertThat(runRounds(8)).allMatch(roundTrips -> roundTrips < ROUND_TRIPS_PER_MINUTE / 2);
        assertThat(cluster.latest().segments()).hasSizeLessThan(ROUND_TRIPS_PER_MINUTE / 2);
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(cluster.position());
    }

    @Test
    void theReadBackKeepsUpWithSegmentsThatAreTooLargeToMerge() throws IOException {
        store.segmentBytesMin = 1 << 20;
        assertThat(runRounds(4)).allMatch(roundTrips -> roundTrips < ROUND_TRIPS_PER_MINUTE / 2);
        assertThat(cluster.position().revision()
                        - cluster.runtime.metrics().gauge("kvorum_archive_restorable_revision"))
                .isLessThan(ROUND_TRIPS_PER_MINUTE / 2.0);
    }

    @Test
    void oneRequestAtATimeFallsBehind() throws IOException {
        store.concurrency = 1;
        List<Integer> rounds = runRounds(2);
        assertThat(rounds.get(1)).isGreaterThan(2 * rounds.get(0));
    }

    @Test
    void aRoundListsOnceAndAgainAfterAMergeEvenIfTheArchiveHasAGap() throws IOException {
        leader.start().write(1).exporter.stop();
        cluster.commit();
        cluster.dropHistory();
        leader.start().idle(70);

        store.listings = 0;
        leader.idle(60);
        assertThat(store.listings).isOne();
        store.listings = 0;
        leader.write(60);
        assertThat(store.listings).isEqualTo(2);
    }

    /** Returns the round trips that each round has taken. */
    private List<Integer> runRounds(int count) throws IOException {
        leader.start().idle(1);
        List<Integer> rounds = new ArrayList<>();
        while (rounds.size() < count) {
            upload(ROUND_TRIPS_PER_MINUTE);
            int before = cluster.log.size();
            store.isTimed = true;
            cluster.simulation.runFor(Duration.ofMinutes(1));
            store.isTimed = false;
            rounds.add(cluster.log.size() - before);
        }
        assertThat(leader.failures).isEmpty();
        return rounds;
    }

    private void upload(int segments) throws IOException {
        for (int i = 0; i < segments; i++) {
            leader.exporter.export(List.of(cluster.commit()));
        }
    }

    private final class DistantStore extends MemoryStore {
        int concurrency = CONCURRENT_REQUESTS;
        long segmentBytesMin;
        int listings;
        boolean isTimed;

        private void elapse(int roundTrips) throws IOException {
            if (isTimed) {
                isTimed = false;
                upload(roundTrips);
                isTimed = true;
            }
        }

        @Override
        public void put(String name, Content content) throws IOException {
            elapse(1);
            super.put(name, content);
        }

        @Override
        public InputStream get(String name) throws IOException {
            elapse(1);
            return super.get(name);
        }

        @Override
        public void delete(String name) throws IOException {
            deleteAll(List.of(name));
        }

        @Override
        public List<byte[]> getAll(List<String> names) throws IOException {
            elapse((names.size() + concurrency - 1) / concurrency);
            return names.stream()
                    .map(name -> Objects.requireNonNull(objects.get(name)))
                    .toList();
        }

        @Override
        public void deleteAll(List<String> names) throws IOException {
            elapse((names.size() + concurrency - 1) / concurrency);
            names.forEach(objects::remove);
        }

        @Override
        public List<Listed> list(String prefix, String after) throws IOException {
            listings += prefix.equals("timelines/") ? 1 : 0;
            List<Listed> all = super.list(prefix, after);
            elapse(1 + all.size() / PAGE_OBJECTS);
            return all.stream()
                    .map(each -> each.name().contains("/log/")
                            ? new Listed(each.name(), Math.max(segmentBytesMin, each.bytes()))
                            : each)
                    .toList();
        }
    }
}
