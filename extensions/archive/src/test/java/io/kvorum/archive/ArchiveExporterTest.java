package io.kvorum.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.archive.ArchivedCluster.Leader;
import io.kvorum.archive.catalogue.Catalogue;
import io.kvorum.archive.format.Archive;
import io.kvorum.archive.format.ArchiveKey;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.format.Timeline;
import io.kvorum.archive.recovery.Target;
import io.kvorum.archive.store.MemoryStore;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.export.ExportedEntry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ArchiveExporterTest {
    private final BaseRefusingStore store = new BaseRefusingStore();
    private final ArchivedCluster cluster = new ArchivedCluster(store);

    @Test
    void nothingIsAcknowledgedBeforeTheFirstBaseIsStored() throws IOException {
        Leader leader = cluster.lead(Map.of());
        leader.exporter.export(List.of(cluster.commit()));
        assertThat(leader.acknowledged()).isEmpty();
        leader.exporter.flush();
        assertThat(leader.acknowledged()).contains(cluster.position());
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(cluster.position());
    }

    @Test
    void aFailedFirstBaseFailsTheSessionAndALaterOneDoesNot() throws IOException {
        store.refusesBases = true;
        Leader first = cluster.lead(Map.of()).write(2);
        assertThat(first.failures).hasSize(1);
        assertThat(first.acknowledged()).isEmpty();
        first.exporter.stop();

        store.refusesBases = false;
        Leader second =
                cluster.lead(Map.of(ArchiveSettings.BASE_INTERVAL, "10s")).write(2);
        store.refusesBases = true;
        second.write(10);
        assertThat(cluster.runtime.metrics().count("kvorum_archive_maintenance_failures_total"))
                .isEqualTo(1);
        store.refusesBases = false;
        second.write(10);
        assertThat(second.failures).isEmpty();
        assertThat(cluster.latest().bases()).hasSize(2);
        assertThat(cluster.snapshots).allMatch(snapshot -> snapshot.closed);
    }

    @Test
    void theNextLeaderContinuesTheTimelineAndADeposedOneOnlyAddsDuplicates() throws IOException {
        Leader deposed = cluster.lead(Map.of()).write(20);
        List<ExportedEntry> late = List.of(cluster.commit(), cluster.commit());
        cluster.commit();
        Leader next = cluster.lead(Map.of()).write(20);
        deposed.exporter.export(late);
        next.write(130); // Both merge
        assertThat(cluster.archive.timelines()).hasSize(1);
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(cluster.position());
    }

    @Test
    void aRestoredClusterWithTheSameIdStartsANewTimeline() throws IOException {
        cluster.lead(Map.of()).write(5).exporter.stop();
        Map<String, byte[]> before = new TreeMap<>(store.objects);

        ArchivedCluster restored = new ArchivedCluster(store);
        restored.simulation.runFor(Duration.ofHours(1));
        restored.lead(takeOver()).write(10);

        assertThat(store.objects).containsAllEntriesOf(before);
        assertThat(cluster.archive.timelines()).map(Timeline::number).containsExactly(1, 2);
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(restored.position());
        Instant between =
                Instant.ofEpochMilli(cluster.position().wallMilliseconds()).plusSeconds(60);
        assertThat(cluster.restore(Target.time(between))).isEqualTo(cluster.position());
        assertThatThrownBy(() -> cluster.restore(Target.revision(4))).hasMessageContaining("in several timelines");
    }

    @Test
    void anotherClusterIsRefusedUnlessItNamesItsPredecessor() throws IOException {
        cluster.lead(Map.of()).write(1).exporter.stop();
        assertThatThrownBy(() -> cluster.new Leader(cluster.archive, 0xc2, Map.of()).start())
                .hasMessageContaining("belongs to cluster c1, and this is cluster c2");
        assertThat(cluster.archive.timelines()).hasSize(1);

        cluster.new Leader(cluster.archive, 0xc2, Map.of(ArchiveSettings.PREVIOUS_CLUSTER, "c1"))
                .start()
                .write(1)
                .exporter
                .stop();
        cluster.new Leader(cluster.archive, 0xc2, Map.of()).start().write(1);
        assertThat(cluster.archive.timelines()).map(Timeline::clusterId).containsExactly(0xc1L, 0xc2L);
    }

    @Test
    void aNewKeyStartsANewTimeline(@TempDir Path home) throws IOException {
        cluster.lead(Map.of()).write(1).exporter.stop();
        Archive encrypted = new Archive(store, ArchiveKey.read(Files.writeString(home.resolve("key"), "7".repeat(64))));
        cluster.new Leader(encrypted, ArchivedCluster.ID, Map.of()).start().write(1);
        assertThat(cluster.archive.timelines()).hasSize(2);
        assertThatThrownBy(() -> cluster.restore(Target.LATEST)).hasMessageContaining("is encrypted");
    }

    @Test
    void aKeyRotationThatKeepsFailingAddsOnlyOneTimeline(@TempDir Path home) throws IOException {
        List<ArchiveKey> keys = ArchivedCluster.rotatingKeys(home);
        cluster.new Leader(new Archive(store, keys.get(0)), ArchivedCluster.ID, Map.of())
                .start()
                .write(1)
                .exporter
                .stop();
        Archive rotated = new Archive(store, keys.get(1));
        Leader leader = cluster.new Leader(rotated, ArchivedCluster.ID, Map.of());
        for (int attempt = 0; attempt < 4; attempt++) {
            store.refusesBases = attempt < 3;
            leader.start().write(3).exporter.stop();
        }

        assertThat(rotated.timelines()).hasSize(2);
        assertThat(Catalogue.read(rotated).problems()).isEmpty();
        assertThat(ArchivedCluster.restore(rotated, Target.LATEST)).isEqualTo(cluster.position());
    }

    @Test
    void mergingKeepsTheNumberOfObjectsSmall() throws IOException {
        cluster.lead(Map.of()).write(605);
        assertThat(cluster.latest().segments()).hasSizeLessThan(10);
        assertThat(cluster.restore(Target.revision(300)).revision()).isEqualTo(300);
    }

    @Test
    void anIdleClusterAddsNoObjects() throws IOException {
        Leader leader = cluster.lead(Map.of(ArchiveSettings.BASE_INTERVAL, "10s", ArchiveSettings.HASH_INTERVAL, "5s"));
        cluster.simulation.runFor(Duration.ofMinutes(5));
        leader.write(1);
        assertThat(cluster.snapshots).hasSize(1);
    }

    @Test
    void retentionByAgeKeepsTheWholePeriodRecoverable() throws IOException {
        cluster.lead(Map.of(ArchiveSettings.BASE_INTERVAL, "20s", ArchiveSettings.RETENTION, "70s"))
                .write(300);
        long now = cluster.position().wallMilliseconds();
        assertThat(now - cluster.latest().startMilliseconds()).isBetween(70_000L, 130_000L);
        assertThat(cluster.restore(Target.time(Instant.ofEpochMilli(now - 70_000)))
                        .wallMilliseconds())
                .isEqualTo(now - 70_000);
        assertThat(cluster.latest().segments().get(0).first())
                .isEqualTo(cluster.latest().start().index() + 1);
    }

    @Test
    void retentionBySizeDeletesOldTimelinesButNeverTheNewestChain() throws IOException {
        new ArchivedCluster(store).lead(Map.of()).write(5);
        cluster.simulation.runFor(Duration.ofMinutes(1));
        cluster.lead(Map.of(ArchiveSettings.MAX_BYTES, "1", ArchiveSettings.ACCEPT, currentTimeline()))
                .write(125);
        assertThat(cluster.archive.timelines()).map(Timeline::number).containsExactly(2);
        assertThat(store.objects.keySet()).noneMatch(name -> name.contains("/1-"));
        assertThat(cluster.latest().start().index()).isGreaterThan(1);
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(cluster.position());
    }

    @Test
    void aDeposedLeadersRetentionSparesItsSuccessor() throws IOException {
        Map<ConfigKey<?>, String> strict = Map.of(ArchiveSettings.MAX_BYTES, "1", ArchiveSettings.RETENTION, "1s");
        cluster.lead(strict).write(5);
        ArchivedCluster successor = new ArchivedCluster(store);
        successor.simulation.runFor(Duration.ofSeconds(10));
        successor.lead(takeOver()).write(5);
        cluster.simulation.runFor(Duration.ofHours(1));
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(successor.position());
    }

    @Test
    void aLostSegmentIsNoticedAndWrittenAgain() throws IOException {
        Leader leader = cluster.lead(Map.of()).write(10);
        Inventory before = cluster.latest();
        store.delete(before.segments().get(3).name());
        leader.write(55).exporter.stop();
        assertThat(leader.failures).singleElement().asString().contains("have disappeared");
        cluster.lead(Map.of());
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(cluster.position());
    }

    /** The settings with which a cluster that cannot prove its descent replaces the archive's current one. */
    private Map<ConfigKey<?>, String> takeOver() throws IOException {
        return Map.of(ArchiveSettings.ACCEPT, currentTimeline());
    }

    private String currentTimeline() throws IOException {
        return cluster.latest().timeline().id();
    }

    private static final class BaseRefusingStore extends MemoryStore {
        boolean refusesBases;

        @Override
        public void put(String name, Content content) throws IOException {
            if (refusesBases && name.contains("/base/")) {
                throw new IOException("the store is full");
            }
            super.put(name, content);
        }
    }
}
