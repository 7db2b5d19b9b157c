package io.kvorum.archive;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.archive.ArchivedCluster.Leader;
import io.kvorum.archive.format.ArchiveObject;
import io.kvorum.archive.format.ArchivedEntry;
import io.kvorum.archive.format.Inventory;
import io.kvorum.archive.format.LogReader;
import io.kvorum.archive.format.TimelineWriter;
import io.kvorum.archive.recovery.Target;
import io.kvorum.archive.store.MemoryStore;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.export.ExportPosition;
import io.kvorum.spi.export.StateHash;
import io.kvorum.state.RowHash;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class RecoveryTest {
    private final ArchivedCluster cluster = new ArchivedCluster(new MemoryStore());
    private Leader leader;
    private Inventory timeline;
    private TimelineWriter writer;

    /** Bases at revisions 2 and 11, and a segment for each revision up to 17. */
    @BeforeEach
    void writeArchive() throws IOException {
        leader = cluster.lead(Map.of(ArchiveSettings.BASE_INTERVAL, "10s")).write(15);
        timeline = cluster.latest();
        writer = new TimelineWriter(cluster.archive, timeline.timeline(), new Random(1));
        assertThat(timeline.bases()).map(base -> base.position().revision()).containsExactly(2L, 11L);
    }

    @Test
    void everyPositionIsRestoredByRevisionAndByTime() throws IOException {
        for (var entry : cluster.log) {
            ExportPosition position = entry.position();
            assertThat(cluster.restore(Target.revision(position.revision()))).isEqualTo(position);
            assertThat(cluster.restore(Target.time(Instant.ofEpochMilli(position.wallMilliseconds() + 999))))
                    .isEqualTo(position);
        }
        assertThatThrownBy(() -> cluster.restore(Target.revision(18)))
                .hasMessageContaining("revision 18 is not in the archive");
        assertThatThrownBy(() -> cluster.restore(Target.revision(1))).hasMessageContaining("revision 2 at ");
    }

    @Test
    void aMissingSegmentIsReportedWithTheLastRecoverableState() throws IOException {
        cluster.store.delete(segment(14).name());
        assertThatThrownBy(() -> cluster.restore(Target.LATEST))
                .hasMessageContaining("the segment with entries 13 to 13 is missing")
                .hasMessageContaining("last recoverable state before it is revision 13 at ");
        assertThat(cluster.restore(Target.revision(13)).revision()).isEqualTo(13);
    }

    @Test
    void aDamagedSegmentIsNamedAndDoesNotMatterAfterTheNextBase() throws IOException {
        damage(segment(6));
        assertThatThrownBy(() -> cluster.restore(Target.revision(8)))
                .hasMessageContaining(segment(6).name() + " is damaged")
                .hasMessageContaining("revision 5 at ");
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(cluster.position());
    }

    @Test
    void aDamagedBaseIsReplacedByThePreviousOne() throws IOException {
        damage(timeline.newestBase());
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(cluster.position());
        damage(timeline.bases().get(0));
        assertThatThrownBy(() -> cluster.restore(Target.LATEST))
                .hasMessageContaining(timeline.bases().get(0).name() + " is damaged");
    }

    @Test
    void aReplayThatDiffersFromAnArchivedHashFails() throws IOException {
        ExportPosition hashed = segment(14).position();
        writer.writeHash(hashed, new StateHash(RowHash.VERSION + 1, 7));
        assertThat(cluster.restore(Target.LATEST)).isEqualTo(cluster.position());
        writer.writeHash(hashed, new StateHash(RowHash.VERSION, 7));
        assertThatThrownBy(() -> cluster.restore(Target.LATEST)).hasMessageContaining("its hash differs");
    }

    @Test
    void aSegmentOfAnotherHistoryIsRefused() throws IOException {
        ExportPosition other = new ExportPosition(16, 2, 17, 0);
        writer.writeSegment(
                other, List.of(new ArchivedEntry(new ExportPosition(17, 2, 17, 0), new CommittedEntry.Blank(17, 2))));
        assertThatThrownBy(() -> cluster.restore(Target.LATEST)).hasMessageContaining("belongs to a different history");
    }

    @Test
    void aReaderFollowsAnArchiveThatGrowsAndIsMerged() throws IOException {
        try (LogReader reader = cluster.archive.readLog(timeline.timeline(), timeline.start())) {
            for (int round = 0; round < 10; round++) {
                reader.next(); // Lists segments that may be gone after the next writes
                leader.write(20);
                while (reader.position().index() < cluster.position().index()) {
                    var expected = cluster.log.get((int) reader.position().index());
                    assertThat(reader.next()).isEqualTo(new ArchivedEntry(expected.position(), expected.raw()));
                }
                assertThat(reader.next()).isNull();
                leader.write(5);
            }
        }
    }

    @Test
    void everyKindOfEntryIsReadAsWritten() throws IOException {
        Membership members = new Membership(
                List.of(new Member(new MemberId(-1), List.of("http://a:1", "http://b:2"), true)),
                List.of(new MemberId(5)));
        List<ArchivedEntry> entries = List.of(
                new ArchivedEntry(new ExportPosition(17, 2, 17, 8), new CommittedEntry.Blank(17, 2)),
                new ArchivedEntry(
                        new ExportPosition(18, 2, 17, 9),
                        new CommittedEntry.MembershipChanged(18, 2, members, Bytes.utf8("context"))));
        writer.writeSegment(cluster.position(), entries);
        try (LogReader reader = cluster.archive.readLog(timeline.timeline(), cluster.position())) {
            assertThat(reader.next()).isEqualTo(entries.get(0));
            assertThat(reader.next()).isEqualTo(entries.get(1));
        }
    }

    private ArchiveObject segment(int revision) {
        return timeline.segments().get(revision - 3);
    }

    private void damage(ArchiveObject object) {
        cluster.store.objects.computeIfPresent(object.name(), (name, bytes) -> {
            bytes[bytes.length - 9] ^= 1;
            return bytes;
        });
    }
}
