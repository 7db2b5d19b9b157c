package io.kvorum.replication.driver.log;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.replication.log.HardState;
import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.membership.MembershipRecord;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.NewerDataException;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RecordedEntriesTest {
    private final List<CommittedEntry> entries = new ArrayList<>();
    private RecordedEntries reader = new RecordedEntries(0, entries::add);

    @Test
    void entriesComeWhenTheyAreCommittedAndTheLastOnesAtTheEnd() {
        put(1, 1, 3);
        assertThat(entries).isEmpty();
        commit(1, 2);
        assertThat(indexes()).containsExactly(1L, 2L);
        assertThat(reader.committed()).isEqualTo(2);
        reader.end();
        assertThat(indexes()).containsExactly(1L, 2L, 3L);
    }

    @Test
    void overruledEntriesDoNotCome() {
        put(1, 1, 5);
        put(2, 3, 3);
        reader.end();
        assertThat(entries).extracting(CommittedEntry::term).containsExactly(1L, 1L, 2L);
    }

    @Test
    void whatTheStorageHasAlreadyDoesNotCome() {
        reader = new RecordedEntries(4, entries::add);
        put(1, 1, 6);
        commit(1, 5);
        reader.end();
        assertThat(indexes()).containsExactly(5L, 6L);
    }

    @Test
    void aHoleShowsInTheIndexes() {
        put(1, 1, 2);
        put(1, 9, 10);
        commit(1, 9);
        reader.end();
        assertThat(indexes()).containsExactly(1L, 2L, 9L, 10L);
    }

    @Test
    void aSnapshotStandsForEntriesThatDidNotLeadThere() {
        put(1, 1, 5);
        mark(3, 1);
        assertThat(reader.committed()).isZero();
        mark(4, 2);
        put(2, 5, 5);
        reader.end();
        assertThat(indexes()).containsExactly(5L);
    }

    @Test
    void membersAreRead() {
        Membership members =
                new Membership(List.of(new Member(new MemberId(7), List.of("http://a:1"), false)), List.of());
        add(new LogEntry(
                1, 1, LogEntry.Kind.MEMBERSHIP, new MembershipRecord(members, Bytes.utf8("context")).encode()));
        reader.end();
        assertThat(entries).containsExactly(new CommittedEntry.MembershipChanged(1, 1, members, Bytes.utf8("context")));
    }

    @Test
    void recordsOfALaterReleaseAreRefused() {
        assertThatThrownBy(() -> reader.record(1, (byte) 99, ByteBuffer.allocate(8)))
                .isInstanceOf(NewerDataException.class);
    }

    private List<Long> indexes() {
        return entries.stream().map(CommittedEntry::index).toList();
    }

    private void put(long term, long from, long to) {
        for (long index = from; index <= to; index++) {
            add(new LogEntry(index, term, LogEntry.Kind.COMMAND, Bytes.utf8("command " + index)));
        }
    }

    private void add(LogEntry entry) {
        ByteBuffer record = ByteBuffer.allocate(100);
        record.put(LogRecords.encodeHeader(entry).toByteBuffer())
                .put(entry.payload().toByteBuffer());
        reader.record(1, LogRecords.ENTRY, record.flip());
    }

    private void commit(long term, long index) {
        HardState state = new HardState(term, Optional.empty(), index);
        reader.record(1, LogRecords.HARD_STATE, LogRecords.encode(state).toByteBuffer());
    }

    private void mark(long index, long term) {
        reader.record(1, LogRecords.MARK, LogRecords.encodeMark(index, term).toByteBuffer());
    }
}
