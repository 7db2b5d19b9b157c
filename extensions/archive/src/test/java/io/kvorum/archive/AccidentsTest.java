package io.kvorum.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.archive.ArchivedCluster.Leader;
import io.kvorum.archive.catalogue.Catalogue;
import io.kvorum.archive.format.Archive;
import io.kvorum.archive.format.ArchiveKey;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.recovery.Replay;
import io.kvorum.archive.recovery.ReplayListener;
import io.kvorum.archive.recovery.Selection;
import io.kvorum.archive.recovery.Target;
import io.kvorum.archive.store.MemoryStore;
import io.kvorum.archive.store.ObjectStores;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.spi.export.ExportPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ordinary accidents, after which an archive must neither lose its data nor return old data as if it were current. */
final class AccidentsTest {
    private static final Map<ConfigKey<?>, String> SHORT =
            Map.of(ArchiveSettings.BASE_INTERVAL, "10s", ArchiveSettings.RETENTION, "30s");
    private static final Map<ConfigKey<?>, String> LONGER =
            Map.of(ArchiveSettings.BASE_INTERVAL, "10s", ArchiveSettings.RETENTION, "100s");

    private final FailingStore store = new FailingStore();
    private final ArchivedCluster cluster = new ArchivedCluster(store);

    @Test
    void aClusterThatLostItsDataWritesNothing() throws IOException {
        cluster.lead(SHORT).write(5).exporter.stop();
        Map<String, byte[]> before = new TreeMap<>(store.objects);

        ArchivedCluster empty = new ArchivedCluster(store, 0, Duration.ofDays(30));
        assertThatThrownBy(() -> empty.lead(SHORT).write(60))
                .hasMessageContainingAll("the data of another cluster", "--archive-accept=1-");

        assertThat(empty.runtime.metrics().gauge("kvorum_archive_refused")).isOne();
        assertThat(store.objects).isEqualTo(before);
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(cluster.position());
    }

    @Test
    void aRestoredMemberStartsOnlyIfItIsToldOrTheArchiveMayBeItsOwn() throws IOException {
        ExportPosition backup = new ExportPosition(1, 1, 4, 0);
        startRestored(ArchivedCluster.ID, Map.of(), backup, false);
        cluster.lead(Map.of()).write(5).exporter.stop();
        String owner = cluster.consent();

        for (long id : new long[] {ArchivedCluster.ID, 0xc2}) {
            for (boolean hasPeers : new boolean[] {false, true}) {
                assertThatThrownBy(() -> startRestored(id, Map.of(), backup, hasPeers))
                        .hasMessageContainingAll("remove --archive", "--archive-accept=" + owner);
                startRestored(id, Map.of(ArchiveSettings.ACCEPT, owner), backup, hasPeers);
            }
        }
        startRestored(0xc2, Map.of(ArchiveSettings.PREVIOUS_CLUSTER, "c1"), backup, false);
        // An exact copy of a stopped cluster may be a drill too.
        assertThatThrownBy(() -> startRestored(ArchivedCluster.ID, Map.of(), cluster.position(), false))
                .hasMessageContaining("--archive-accept=" + owner);

        new ArchivedCluster(store, 1000, Duration.ofMinutes(1))
                .replace(Map.of())
                .write(1);
        // A member whose peers have started first, and a leftover flag in a second restore
        startRestored(ArchivedCluster.ID, Map.of(), backup, true);
        assertThatThrownBy(
                        () -> startRestored(ArchivedCluster.ID, Map.of(ArchiveSettings.ACCEPT, owner), backup, false))
                .hasMessageContaining("--archive-accept=2-");
    }

    private void startRestored(long id, Map<ConfigKey<?>, String> settings, ExportPosition position, boolean hasPeers)
            throws IOException {
        cluster.new Leader(cluster.archive, id, settings).exporter.checkRestored(position, hasPeers);
    }

    @Test
    void anEmptyClusterStaysRefusedWhenItOvertakesTheArchive() throws IOException {
        cluster.lead(Map.of()).write(2).exporter.stop();
        ArchivedCluster empty = new ArchivedCluster(store, 0, Duration.ofMinutes(1));
        Leader leader = empty.new Leader(empty.archive, ArchivedCluster.ID, Map.of());
        for (int attempt = 0; attempt < 10; attempt++) {
            assertThatThrownBy(leader::start).hasMessageContaining("the data of another cluster");
            leader.exporter.stop();
            empty.commit();
            empty.dropHistory();
        }
    }

    @Test
    void aForgottenPositionIsExcusedOnlyInTheFirstMinuteOfAnArchive() throws IOException {
        cluster.lead(Map.of()).write(2).exporter.stop();
        crashWithoutAPosition();
        cluster.lead(Map.of()).write(70).exporter.stop();
        crashWithoutAPosition();
        assertThatThrownBy(() -> cluster.lead(Map.of())).hasMessageContaining("--archive-accept=2-");
    }

    private void crashWithoutAPosition() {
        cluster.commit();
        cluster.dropHistory();
        cluster.remembered = Optional.empty();
    }

    @Test
    void twoRunningClustersAreAmbiguousAndSpareEachOther() throws IOException {
        Leader original = cluster.lead(SHORT).write(5);
        ArchivedCluster copy = new ArchivedCluster(store, 1000, Duration.ofSeconds(5));
        Leader rival = copy.replace(SHORT).write(5);
        original.write(5);
        rival.write(100);
        original.write(200);

        assertThat(cluster.archive.timelines()).hasSize(2);
        assertThatThrownBy(() -> cluster.restore(Target.LATEST)).hasMessageContaining("may be current");
        assertThat(cluster.restore(Target.revision(copy.position().revision()))).isEqualTo(copy.position());
    }

    @Test
    void aReplacedTimelineIsKeptForTheRetentionAfterItsSuccessorStarts() throws IOException {
        cluster.lead(SHORT).write(5).exporter.stop();
        Leader successor = new ArchivedCluster(store, 1000, Duration.ofDays(30)).replace(SHORT);

        successor.write(25);
        assertThat(cluster.restore(Target.revision(7))).isEqualTo(cluster.position());
        successor.write(20);
        assertThat(store.objects.keySet()).noneMatch(name -> name.contains("/1-") || name.contains("/000000001-"));
    }

    @Test
    void theOperatorResolvesAnAmbiguityByNamingTheRival() throws IOException {
        Leader original = cluster.lead(Map.of()).write(5);
        new ArchivedCluster(store, 1000, Duration.ofSeconds(5))
                .replace(Map.of())
                .write(1);
        original.write(5).exporter.stop();

        cluster.lead(Map.of(
                ArchiveSettings.ACCEPT,
                "end-" + cluster.archive.timelines().get(1).id()));
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(cluster.position());
    }

    private void convertToFormatOne() {
        store.objects.keySet().removeIf(name -> name.contains(".origin.") || name.contains(".replaced."));
    }

    @Test
    void anArchiveOfFormatOneIsContinuedWithoutAnOperator() throws IOException {
        for (int timeline = 0; timeline < 3; timeline++) {
            convertToFormatOne();
            cluster.commit();
            cluster.dropHistory();
            cluster.lead(Map.of()).write(2).exporter.stop();
            assertThat(cluster.restore(Target.LATEST)).isEqualTo(cluster.position());
        }
        assertThat(Catalogue.read(cluster.archive).histories())
                .singleElement()
                .satisfies(history -> assertThat(history.gaps()).hasSize(2));
    }

    @Test
    void aRestoreInFormatOneIsAmbiguousUntilTheRestoredClusterRecordsIt() throws IOException {
        ArchivedCluster restored = writeTwoTimelines();
        convertToFormatOne();
        assertThatThrownBy(() -> cluster.restore(Target.LATEST)).hasMessageContaining("may be current");

        restored.lead(Map.of()).idle(1);
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(restored.position());
    }

    @Test
    void aKeyFileWithBothKeysReadsBothSidesOfARotation(@TempDir Path home) throws IOException {
        String keys = "";
        Archive archive = cluster.archive;
        for (String digit : List.of("1", "2")) {
            keys = digit.repeat(64) + "\n" + keys;
            archive = new Archive(store, ArchiveKey.read(Files.writeString(home.resolve("key"), keys)));
            cluster.new Leader(archive, ArchivedCluster.ID, Map.of())
                    .start()
                    .write(2)
                    .exporter
                    .stop();
        }
        Catalogue catalogue = Catalogue.read(archive);
        assertThat(catalogue.problems()).isEmpty();
        assertThat(catalogue.timelines()).hasSize(2);
        for (Inventory timeline : catalogue.timelines()) {
            Replay replay = new Replay(archive, timeline, ArchivedCluster.emptyState(), new ReplayListener() {});
            assertThat(replay.restore(Target.LATEST)).isEqualTo(timeline.end());
        }
    }

    @Test
    void aRollingKeyRotationUnderLoadLeavesNoGap(@TempDir Path home) throws IOException {
        List<ArchiveKey> keys = ArchivedCluster.rotatingKeys(home);
        Archive archive = cluster.archive;
        for (int election = 0; election < 4; election++) {
            archive = new Archive(store, keys.get(election % 2));
            cluster.commit();
            cluster.new Leader(archive, ArchivedCluster.ID, Map.of())
                    .start()
                    .write(3)
                    .exporter
                    .stop();
            assertThat(archive.withKeyOf(cluster.latest())).contains(archive);
        }

        assertThat(Catalogue.read(archive).problems()).isEmpty();
        assertThat(archive.timelines()).hasSize(4);
        for (long revision = 3; revision <= cluster.position().revision(); revision++) {
            assertThat(ArchivedCluster.restore(archive, Target.revision(revision))
                            .revision())
                    .isEqualTo(revision);
        }
    }

    private ArchivedCluster writeTwoTimelines() throws IOException {
        cluster.lead(Map.of()).write(1).exporter.stop();
        ArchivedCluster restored = new ArchivedCluster(store, 1000, Duration.ofMinutes(1));
        restored.replace(Map.of()).write(10).exporter.stop();
        return restored;
    }

    @Test
    void aNewerTimelineWithoutItsBaseIsNotIgnored() throws IOException {
        writeTwoTimelines();
        store.objects.keySet().removeIf(name -> name.matches(".*/2-.*/base/.*"));
        assertThatThrownBy(() -> cluster.restore(Target.LATEST)).hasMessageContaining("has no usable base snapshot");
    }

    @Test
    void aNewerTimelineWithoutItsMarkerIsFound() throws IOException {
        ArchivedCluster restored = writeTwoTimelines();
        store.objects.keySet().removeIf(name -> name.startsWith("timelines/000000002"));
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(restored.position());

        store.objects.keySet().removeIf(name -> name.contains("/2-"));
        assertThatThrownBy(() -> cluster.restore(Target.LATEST)).hasMessageContaining("which is missing");
    }

    @Test
    void aTimeBeforePostdatedEntriesIsAShortfall() throws IOException {
        Leader leader = cluster.lead(Map.of()).write(3);
        cluster.runtime.setWallSkew(Duration.ofDays(1));
        leader.write(1);
        cluster.runtime.setWallSkew(Duration.ZERO);
        leader.write(5);
        Instant now = Instant.ofEpochMilli(cluster.now());
        Catalogue catalogue = Catalogue.read(cluster.archive);

        assertThat(Selection.of(catalogue, Target.time(now), now).shortfall())
                .get()
                .asString()
                .contains("is in the future");
        assertThat(Selection.of(catalogue, Target.time(now.minusSeconds(7)), now)
                        .shortfall())
                .isEmpty();
        assertThat(Selection.of(catalogue, Target.LATEST, now).shortfall()).isEmpty();
    }

    @Test
    void aTimeInAGapIsRefused() throws IOException {
        cluster.lead(Map.of()).write(3).exporter.stop();
        cluster.simulation.runFor(Duration.ofSeconds(10));
        Instant deletion =
                Instant.ofEpochMilli(cluster.commitDeletion().position().wallMilliseconds());
        cluster.simulation.runFor(Duration.ofSeconds(10));
        cluster.commit();
        cluster.dropHistory();
        cluster.lead(Map.of()).write(65);

        assertThatThrownBy(() -> cluster.restore(Target.time(deletion.plusSeconds(1))))
                .hasMessageContainingAll("has a gap", "last recoverable state before it is revision 5 ");
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(cluster.position());
        assertThat(cluster.runtime.metrics().gauge("kvorum_archive_problems")).isOne();
    }

    @Test
    void nothingIsWrittenWhileTheMountIsGone(@TempDir Path home) throws IOException {
        Path mount = home.resolve("mount");
        Archive archive = new Archive(ObjectStores.open(mount.toString()), null);
        Leader leader = cluster.new Leader(archive, ArchivedCluster.ID, Map.of())
                .start()
                .write(3);

        Files.move(mount, home.resolve("away"));
        Files.createDirectory(mount);
        assertThatThrownBy(() -> leader.write(1)).hasMessageContaining("check that the archive is mounted");
        leader.exporter.stop();
        assertThatThrownBy(leader::start).hasMessageContaining("but the archive is empty");
        leader.exporter.stop();
        assertThat(mount).isEmptyDirectory();

        Files.delete(mount);
        Files.move(home.resolve("away"), mount);
        leader.start().write(1);
        assertThat(archive.inventories()).map(Inventory::end).containsExactly(cluster.position());
    }

    @Test
    void aDamagedSegmentIsRepairedWithANewBase() throws IOException {
        Leader leader = cluster.lead(Map.of()).write(30);
        store.damage(cluster.latest().segments().get(10).name());
        leader.write(35);

        assertThat(cluster.restore(Target.LATEST)).isEqualTo(cluster.position());
        assertThatThrownBy(() -> cluster.restore(Target.revision(20))).hasMessageContainingAll("gap", "is damaged");
        assertThat(cluster.runtime.metrics().gauge("kvorum_archive_restorable_revision"))
                .isEqualTo(12);
        leader.idle(60);
        assertThat(cluster.runtime.metrics().gauge("kvorum_archive_restorable_revision"))
                .isEqualTo((double) cluster.position().revision());
    }

    @Test
    void retentionKeepsTheBaseBeforeADamagedOneUntilThatIsRepaired() throws IOException {
        Leader leader = cluster.lead(SHORT).write(5).idle(20);
        assertThat(cluster.latest().bases()).hasSize(2);
        store.damage(cluster.latest().newestBase().name());

        for (int second = 0; second < 60; second++) {
            leader.idle(1);
            assertThat(cluster.restore(Target.LATEST)).isEqualTo(cluster.position());
        }
        assertThat(cluster.latest().bases()).hasSize(1);
    }

    @Test
    void aClockThatJumpsAheadDeletesNothingEarly() throws IOException {
        Leader leader = cluster.lead(LONGER).write(30);
        cluster.runtime.setWallSkew(Duration.ofDays(365));
        leader.write(30).exporter.stop();
        assertThat(cluster.latest().start().index()).isOne();

        Leader restarted = cluster.lead(LONGER).write(30);
        assertThat(cluster.latest().start().index()).isOne();
        restarted.write(50);
        assertThat(cluster.latest().start().index()).isGreaterThan(1);
    }

    @Test
    void afterALongPauseAnIdleLeaderWaitsForOneRetentionPeriod() throws IOException {
        cluster.lead(LONGER).write(30).exporter.stop();
        cluster.runtime.setWallSkew(Duration.ofDays(365));

        Leader leader = cluster.lead(LONGER).idle(90);
        assertThat(cluster.latest().start().index()).isOne();
        leader.idle(50);
        assertThat(cluster.latest().bases()).hasSize(1);
    }

    @Test
    void retentionRunsWhileTheStoreIsFull() throws IOException {
        cluster.lead(Map.of(ArchiveSettings.BASE_INTERVAL, "10s"))
                .write(100)
                .exporter
                .stop();
        store.isFull = true;
        cluster.commit();
        cluster.dropHistory();
        cluster.simulation.runFor(Duration.ofMinutes(1));

        assertThatThrownBy(() -> cluster.lead(SHORT)).hasMessage("the store is full");
        cluster.simulation.runFor(Duration.ofSeconds(1));
        assertThat(cluster.latest().bases()).hasSize(1);
    }

    @Test
    void aForgottenKeyWritesNothing(@TempDir Path home) throws IOException {
        Archive encrypted = new Archive(store, ArchiveKey.read(Files.writeString(home.resolve("key"), "7".repeat(64))));
        cluster.new Leader(encrypted, ArchivedCluster.ID, Map.of())
                .start()
                .write(1)
                .exporter
                .stop();
        Map<String, byte[]> before = new TreeMap<>(store.objects);

        assertThatThrownBy(() -> cluster.lead(Map.of()).write(1)).hasMessageContaining("set --archive-key-file");
        assertThat(store.objects).isEqualTo(before);
    }

    @Test
    void aMemberWithItsOwnDirectoryWarnsAndWritesNothingAsTheLeader() throws IOException {
        MemoryStore own = new MemoryStore();
        Leader first = cluster.lead(Map.of());
        Leader second = cluster.new Leader(new Archive(own, null), ArchivedCluster.ID, Map.of());
        first.write(65).exporter.stop();

        assertThatThrownBy(second::start).hasMessageContaining("is the same storage on all members");
        assertThat(own.objects).isEmpty();
        assertThat(cluster.runtime.metrics().gauge("kvorum_archive_missing")).isOne();
    }

    @Test
    void aStaleCopyOfTheArchiveIsNotContinued() throws IOException {
        Leader first = cluster.lead(Map.of()).write(3);
        MemoryStore stale = new MemoryStore();
        stale.objects.putAll(store.objects);
        first.write(3).exporter.stop();
        cluster.dropHistory();

        Archive copy = new Archive(stale, null);
        assertThatThrownBy(() -> cluster.new Leader(copy, ArchivedCluster.ID, Map.of()).start())
                .hasMessageContaining("but the archive does not contain it");

        Map<ConfigKey<?>, String> accept =
                Map.of(ArchiveSettings.ACCEPT, "gap-" + copy.timelines().get(0).id());
        cluster.new Leader(copy, ArchivedCluster.ID, accept).start().write(1);
        assertThat(Catalogue.read(copy).problems()).singleElement().asString().contains("has a gap");
    }

    @Test
    void anOldCopyOfTheDataDirectoryDoesNotReplaceTheNewerHistory() throws IOException {
        cluster.lead(SHORT).write(8).exporter.stop();
        Map<String, byte[]> before = new TreeMap<>(store.objects);
        ArchivedCluster copy = new ArchivedCluster(store);
        copy.remembered = Optional.of(copy.position());
        String newer = cluster.latest().timeline().id();
        copy.simulation.runFor(Duration.ofDays(1));
        copy.commit();

        copy.lead(SHORT).write(100).exporter.stop();
        assertThat(store.objects).containsAllEntriesOf(before);
        assertThat(copy.runtime.metrics().gauge("kvorum_archive_problems")).isOne();
        assertThatThrownBy(() -> cluster.restore(Target.LATEST)).hasMessageContaining("may be current");

        copy.lead(Map.of(ArchiveSettings.ACCEPT, "end-" + newer)).write(1);
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(copy.position());
    }

    @Test
    void consentToOneLossIsNotConsentToAnother(@TempDir Path home) throws IOException {
        Archive encrypted =
                new Archive(store, ArchivedCluster.rotatingKeys(home).get(0));
        cluster.new Leader(encrypted, ArchivedCluster.ID, Map.of())
                .start()
                .write(3)
                .exporter
                .stop();
        Map<String, byte[]> before = new TreeMap<>(store.objects);
        String id = cluster.latest().timeline().id();
        ArchivedCluster empty = new ArchivedCluster(store, 0, Duration.ofDays(1));

        assertThatThrownBy(() -> empty.lead(Map.of(ArchiveSettings.ACCEPT, id)))
                .hasMessageContainingAll("has no key", "=" + id + ",unencrypted-" + id);
        assertThatThrownBy(() -> empty.lead(Map.of(ArchiveSettings.ACCEPT, "gap-" + id + ",unencrypted-" + id)))
                .hasMessageContaining("the data of another cluster");
        assertThat(store.objects).isEqualTo(before);

        empty.lead(Map.of(ArchiveSettings.ACCEPT, id + ", unencrypted-" + id)).write(1);
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(empty.position());
    }
}
