package io.kvorum.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.raft.core.message.Message;
import io.kvorum.replication.log.HardState;
import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.log.RecoveredState;
import io.kvorum.replication.log.TermRuns;
import io.kvorum.replication.membership.MembershipRecord;
import io.kvorum.replication.message.Envelope;
import io.kvorum.replication.message.ImplausibleMessageException;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower whose log has entry 1 committed and entry 2 from the leader of term 7, and what later heartbeats prove about it. */
final class RollbackTest {
    private static final int ELECTION_TICKS = 10;
    private static final MemberId LEADER = new MemberId(1);
    private static final MemberId SELF = new MemberId(2);
    private static final MemberId OTHER = new MemberId(3);
    private static final MemberId NEWCOMER = new MemberId(4);
    private static final long TERM = 7;
    private static final LogEntry ENTRY = new LogEntry(2, TERM, LogEntry.Kind.BLANK, Bytes.EMPTY);
    private static final Membership MEMBERS = new Membership(
            Stream.of(LEADER, SELF, OTHER)
                    .map(id -> new Member(id, List.of(), false))
                    .toList(),
            List.of());

    private final RaftCore core = new RaftCore(
            StandardSettings.of(ELECTION_TICKS, true, false),
            SELF,
            1,
            new SplittableRandom(1),
            new RecoveredState(HardState.NONE, new TermRuns(0, 0), List.of(), 0, Membership.EMPTY));

    @BeforeEach
    void storeAnUncommittedEntry() {
        core.bootstrap(MEMBERS);
        core.start();
        core.receive(LEADER, new Message.AppendRequest(TERM, 1, 1, 1, List.of(ENTRY)));
    }

    private void heartbeats(int count, MemberId from, long term, long commit) {
        for (int round = 1; round <= count; round++) {
            core.receive(from, new Message.Heartbeat(term, commit, round));
            core.tick();
        }
    }

    @Test
    void aLogShorterThanWhatWasAcknowledgedStopsTheMember() {
        assertThatThrownBy(() -> heartbeats(ELECTION_TICKS, LEADER, TERM, 40))
                .isInstanceOf(RolledBackException.class)
                .hasMessageContainingAll(
                        "older than what it acknowledged", "entry 40 in term 7", "ends at entry 2 of term 7");
        assertThat(core.commitIndex()).isEqualTo(1);
    }

    /** The log is long enough, but its entry 2 is not the one that the new leader saw it store. */
    @Test
    void entriesOfADeposedLeaderAreNotCommittedAfterARollback() {
        assertThatThrownBy(() -> heartbeats(ELECTION_TICKS, OTHER, TERM + 1, 2))
                .isInstanceOf(RolledBackException.class);
        assertThat(core.commitIndex()).isEqualTo(1);
    }

    /** The member adopted the new term before it stopped, and its supervisor restarts it. */
    @Test
    void entriesOfADeposedLeaderAreNotCommittedAfterAnotherRestart() {
        TermRuns terms = new TermRuns(1, 1);
        terms.append(2, TERM);
        RaftCore restarted = new RaftCore(
                StandardSettings.of(ELECTION_TICKS, true, false),
                SELF,
                2,
                new SplittableRandom(1),
                new RecoveredState(new HardState(TERM + 1, Optional.empty(), 1), terms, List.of(ENTRY), 1, MEMBERS));
        restarted.start();
        restarted.receive(OTHER, new Message.Heartbeat(TERM + 1, 2, 1));
        assertThat(restarted.lastIndex()).isEqualTo(2);
        assertThat(restarted.commitIndex()).isEqualTo(1);
    }

    @Test
    void entriesThatWereAcknowledgedToANewLeaderAreCommitted() {
        core.receive(OTHER, new Message.AppendRequest(TERM + 1, 2, TERM, 1, List.of()));
        heartbeats(ELECTION_TICKS, OTHER, TERM + 1, 2);
        assertThat(core.commitIndex()).isEqualTo(2);
    }

    @Test
    void wrongHeartbeatsBetweenTheLeadersOwnAreDropped() {
        for (int round = 0; round < 3 * ELECTION_TICKS; round++) {
            heartbeats(1, LEADER, TERM, 40);
            heartbeats(1, LEADER, TERM, 1);
        }
        assertThat(core.commitIndex()).isEqualTo(1);
        assertThat(core.leaderView().leader()).contains(LEADER);
    }

    /** The heartbeats last until the member has been without a leader for long enough to listen to their unknown sender. */
    private void heartbeatsOfTheNewcomer() {
        heartbeats(8 * ELECTION_TICKS, NEWCOMER, TERM + 1, 40);
    }

    @Test
    void anUnknownSenderIsAskedForTheLogAndDoesNotStopTheMember() {
        heartbeatsOfTheNewcomer();
        assertThat(core.takeReady(true, 100).orElseThrow().messages())
                .filteredOn(sent -> sent.to().equals(NEWCOMER))
                .extracting(Envelope::message)
                .containsOnly(new Message.AcknowledgementsLost(TERM + 1, 40));
        heartbeats(30 * ELECTION_TICKS, NEWCOMER, TERM + 1, 40);
        heartbeats(ELECTION_TICKS, OTHER, TERM + 2, 1);
        assertThat(core.commitIndex()).isEqualTo(1);
        assertThat(core.leaderView().leader()).contains(OTHER);
    }

    @Test
    void aLeaderThatJoinedLaterStopsTheMemberOnceTheLogNamesIt() {
        heartbeatsOfTheNewcomer();
        heartbeats(1, NEWCOMER, TERM + 1, 0);
        List<Member> grown = new ArrayList<>(MEMBERS.members());
        grown.add(new Member(NEWCOMER, List.of(), false));
        Bytes change = new MembershipRecord(new Membership(grown, List.of()), Bytes.EMPTY).encode();
        LogEntry addition = new LogEntry(3, TERM, LogEntry.Kind.MEMBERSHIP, change);
        core.receive(NEWCOMER, new Message.AppendRequest(TERM + 1, 2, TERM, 0, List.of(addition)));
        assertThatThrownBy(() -> heartbeats(1, NEWCOMER, TERM + 1, 3))
                .isInstanceOf(RolledBackException.class)
                .hasMessageContainingAll("entry 40 in term 8", "ends at entry 2 of term 7");
    }

    @Test
    void onlyTheLeaderCanStopTheMember() {
        for (int round = 1; round < ELECTION_TICKS; round++) {
            assertThatThrownBy(() -> heartbeats(1, OTHER, TERM, 40)).isInstanceOf(ImplausibleMessageException.class);
            core.tick();
        }
        assertThat(core.commitIndex()).isEqualTo(1);
        assertThat(core.leaderView().leader()).contains(LEADER);
    }
}
