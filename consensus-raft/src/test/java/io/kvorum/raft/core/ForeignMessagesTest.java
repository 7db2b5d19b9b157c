package io.kvorum.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.raft.core.message.CommitPoint;
import io.kvorum.raft.core.message.Message;
import io.kvorum.replication.log.HardState;
import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.log.RecoveredState;
import io.kvorum.replication.log.TermRuns;
import io.kvorum.replication.membership.MembershipRecord;
import io.kvorum.replication.message.Envelope;
import io.kvorum.replication.message.ImplausibleMessageException;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.replication.outcome.Ready;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus.Role;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What a follower does with messages of somebody it does not know, and with such as no member in order sends. */
final class ForeignMessagesTest {
    private static final int ELECTION_TICKS = 10;
    private static final int PATIENCE_TICKS = 5 * ELECTION_TICKS;
    private static final int VISIT_TICKS = 10 * ELECTION_TICKS;
    private static final MemberId LEADER = new MemberId(1);
    private static final MemberId SELF = new MemberId(2);
    private static final MemberId OTHER = new MemberId(3);
    private static final MemberId UNKNOWN = new MemberId(0xbad);
    private static final long TERM = 7;

    private final RaftCore core = new RaftCore(
            StandardSettings.of(ELECTION_TICKS, true, false),
            SELF,
            1,
            new SplittableRandom(1),
            new RecoveredState(HardState.NONE, new TermRuns(0, 0), List.of(), 0, Membership.EMPTY));

    private static Membership members(MemberId... ids) {
        return new Membership(
                List.of(ids).stream()
                        .map(id -> new Member(id, List.of(), false))
                        .toList(),
                List.of());
    }

    @BeforeEach
    void followALeader() {
        core.bootstrap(members(LEADER, SELF, OTHER));
        core.start();
        core.receive(LEADER, new Message.Heartbeat(TERM, 1, 1));
        settle();
    }

    /** Takes what is to be done, and calls it durable. */
    private List<Envelope> settle() {
        List<Envelope> sent = new ArrayList<>();
        for (Optional<Ready> next = core.takeReady(true, 100); next.isPresent(); next = core.takeReady(true, 100)) {
            sent.addAll(next.get().messages());
            sent.addAll(next.get().promises());
            core.stored(next.get().sequence());
        }
        return sent;
    }

    private void loseLeaderFor(int ticks) {
        for (int i = 0; i < ticks; i++) {
            core.tick();
            settle();
        }
    }

    private void assertFollows(MemberId leader, long term) {
        assertThat(core.leaderView().leader()).contains(leader);
        assertThat(core.term()).isEqualTo(term);
    }

    @Test
    void whoHasALeaderHearsNoNewcomer() {
        for (long term = TERM; term < TERM + 100; term++) {
            core.receive(UNKNOWN, new Message.VoteRequest(term, 9, term - 1, true, CommitPoint.NONE));
            core.receive(UNKNOWN, new Message.Heartbeat(term, 1, 1));
            core.receive(UNKNOWN, new Message.AppendRejected(term, 0, 0, 0));
            core.receive(UNKNOWN, new Message.TimeoutNow(term));
        }
        assertThat(settle()).isEmpty();
        assertFollows(LEADER, TERM);
    }

    @Test
    void whoHasNoLeaderForLongHearsANewcomerForAWhile() {
        loseLeaderFor(PATIENCE_TICKS - 1);
        core.receive(UNKNOWN, new Message.Heartbeat(TERM + 5, 1, 1));
        assertThat(core.term()).isEqualTo(TERM);
        loseLeaderFor(2 * ELECTION_TICKS);
        core.receive(UNKNOWN, new Message.Heartbeat(TERM + 5, 1, 1));
        assertThat(core.term()).isEqualTo(TERM + 5);
        assertThat(core.leaderView().leader()).as("who is told to lead").isEmpty();
        for (int i = 0; i < VISIT_TICKS; i++) {
            core.tick();
            core.receive(UNKNOWN, new Message.Heartbeat(TERM + 5, 1, 1));
        }
        core.receive(UNKNOWN, new Message.Heartbeat(TERM + 6, 1, 1));
        assertThat(core.term()).isEqualTo(TERM + 5);
    }

    @Test
    void aNewcomerIsBelievedWhenTheLogNamesIt() {
        loseLeaderFor(PATIENCE_TICKS + 2 * ELECTION_TICKS);
        LogEntry blank = new LogEntry(2, TERM + 1, LogEntry.Kind.BLANK, Bytes.EMPTY);
        core.receive(UNKNOWN, new Message.AppendRequest(TERM + 1, 1, 1, 2, List.of(blank)));
        assertThat(core.lastIndex()).isEqualTo(2);
        assertThat(core.commitIndex()).isEqualTo(1);
        Bytes named = new MembershipRecord(members(LEADER, SELF, OTHER, UNKNOWN), Bytes.EMPTY).encode();
        LogEntry membership = new LogEntry(3, TERM + 1, LogEntry.Kind.MEMBERSHIP, named);
        core.receive(UNKNOWN, new Message.AppendRequest(TERM + 1, 2, TERM + 1, 3, List.of(membership)));
        assertThat(core.commitIndex()).isEqualTo(3);
        assertFollows(UNKNOWN, TERM + 1);
    }

    @Test
    void aMemberWinsAgainstANewcomer() {
        loseLeaderFor(PATIENCE_TICKS + 2 * ELECTION_TICKS);
        core.receive(UNKNOWN, new Message.Heartbeat(TERM + 1, 1, 1));
        core.receive(OTHER, new Message.Heartbeat(TERM + 1, 1, 1));
        assertFollows(OTHER, TERM + 1);
    }

    @Test
    void aTermOutOfReachIsRefusedAndOthersAreReachedStepByStep() {
        assertThatThrownBy(() -> core.receive(OTHER, new Message.Heartbeat(1L << 61, 1, 1)))
                .isInstanceOf(ImplausibleMessageException.class);
        assertFollows(LEADER, TERM);
        // Who has slept for long believes a leap, but not one after the other
        core.receive(OTHER, new Message.Heartbeat(TERM + 1_000_000, 1, 1));
        assertFollows(OTHER, TERM + 1_000_000);
        core.receive(LEADER, new Message.Heartbeat(TERM + 2_000_000, 1, 1));
        assertFollows(OTHER, TERM + 1_000_000);
        loseLeaderFor(2 * ELECTION_TICKS);
        core.receive(LEADER, new Message.Heartbeat(1L << 40, 1, 1));
        assertThat(core.term()).isEqualTo(TERM + 1_000_000 + (1L << 32));
        assertThat(core.leaderView().leader()).isEmpty();
    }

    @Test
    void aSecondLeaderOfATermIsNotFollowed() {
        assertThatThrownBy(() -> core.receive(OTHER, new Message.Heartbeat(TERM, 1, 1)))
                .isInstanceOf(ImplausibleMessageException.class);
        assertFollows(LEADER, TERM);
    }

    @Test
    void whatIsCommittedIsInTheLog() {
        core.receive(LEADER, new Message.Heartbeat(TERM, 2, 2));
        assertThat(settle()).isEmpty();
        assertThat(core.commitIndex()).isEqualTo(1);
    }

    @Test
    void aLeaderRefusesAnswersToWhatItDidNotSay() {
        core.receive(LEADER, new Message.TimeoutNow(TERM));
        settle();
        core.receive(OTHER, new Message.VoteResponse(TERM + 1, true, CommitPoint.NONE));
        settle();
        assertThat(core.leaderView().role()).isEqualTo(Role.LEADER);
        List<PeerMessage> lies = List.of(
                new Message.AppendAccepted(TERM + 1, 3),
                new Message.AppendRejected(TERM + 1, 3, 0, 0),
                new Message.HeartbeatResponse(TERM + 1, 1_000),
                new Message.Heartbeat(TERM + 1, 1, 1),
                new Message.AppendRequest(TERM + 1, 1, 1, 1, List.of()));
        for (PeerMessage lie : lies) {
            assertThatThrownBy(() -> core.receive(OTHER, lie)).isInstanceOf(ImplausibleMessageException.class);
        }
        assertFollows(SELF, TERM + 1);
        assertThat(core.commitIndex()).isEqualTo(1);
    }
}
