package io.kvorum.raft.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.raft.core.message.CommitPoint;
import io.kvorum.raft.core.message.Message;
import io.kvorum.replication.log.HardState;
import io.kvorum.replication.log.RecoveredState;
import io.kvorum.replication.log.TermRuns;
import io.kvorum.replication.message.Envelope;
import io.kvorum.replication.message.ForwardedCommand;
import io.kvorum.replication.message.ForwardingRefusal;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.replication.outcome.ProposalOutcome;
import io.kvorum.replication.outcome.Ready;
import io.kvorum.replication.outcome.RefusedForward;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus.Role;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** What a leader does with commands of others that are none. */
final class RefusedCommandsTest {
    private static final int ELECTION_TICKS = 10;
    private static final MemberId SELF = new MemberId(1);
    private static final MemberId OTHER = new MemberId(2);

    private final RaftCore core = new RaftCore(
            StandardSettings.of(ELECTION_TICKS, false, false),
            SELF,
            1,
            new SplittableRandom(1),
            new RecoveredState(HardState.NONE, new TermRuns(0, 0), List.of(), 0, Membership.EMPTY));

    @Test
    void con8_theOthersOfTheSameMessageAreAppendedAndTheSenderLearnsWhichOneWasNot() {
        lead();
        long last = core.lastIndex();
        ForwardedCommand right = new ForwardedCommand(ProposalKind.CLIENT, Bytes.utf8("right"));
        core.receive(
                OTHER, new PeerMessage.ForwardedProposals(core.term(), 9, 5, List.of(right, right.refused(), right)));

        assertThat(settle())
                .contains(new Envelope(
                        OTHER, new PeerMessage.ProposalsRefused(core.term(), 9, 6, 1, ForwardingRefusal.NO_COMMAND)));
        assertThat(core.lastIndex()).isEqualTo(last + 2);
    }

    /** Else its client would wait for its whole timeout. */
    @Test
    void con4_whatArrivesWhenTheLeaderLeadsNoMoreIsRefusedUnlessItWasAppended() {
        lead();
        long led = core.term();
        ForwardedCommand command = new ForwardedCommand(ProposalKind.CLIENT, Bytes.utf8("late"));
        core.receive(OTHER, new PeerMessage.ForwardedProposals(led, 9, 5, List.of(command)));
        core.receive(OTHER, new Message.Heartbeat(led + 1, 1, 0));
        settle();

        core.receive(OTHER, new PeerMessage.ForwardedProposals(led, 9, 5, List.of(command)));
        assertThat(settle()).isEmpty();
        core.receive(OTHER, new PeerMessage.ForwardedProposals(led, 9, 6, List.of(command, command)));
        assertThat(settle())
                .containsExactly(new Envelope(
                        OTHER, new PeerMessage.ProposalsRefused(led + 1, 9, 6, 2, ForwardingRefusal.NOT_LEADER)));
        core.receive(OTHER, new PeerMessage.ForwardedProposals(led - 1, 9, 8, List.of(command)));
        assertThat(settle()).isEmpty();
    }

    /** The sender would propose a refused command again, although the original may commit. */
    @Test
    void con4_aRestartedLeaderDoesNotRefuseWhatItMayHaveAppended() {
        Membership both = new Membership(
                List.of(new Member(SELF, List.of(), false), new Member(OTHER, List.of(), false)), List.of());
        RaftCore restarted = new RaftCore(
                StandardSettings.of(ELECTION_TICKS, false, false),
                SELF,
                2,
                new SplittableRandom(1),
                new RecoveredState(new HardState(2, Optional.of(SELF), 3), new TermRuns(3, 2), List.of(), 3, both));
        restarted.start();
        ForwardedCommand command = new ForwardedCommand(ProposalKind.CLIENT, Bytes.utf8("duplicate"));
        restarted.receive(OTHER, new PeerMessage.ForwardedProposals(2, 9, 5, List.of(command)));

        assertThat(restarted.takeReady(true, 100).orElseThrow().messages()).isEmpty();
    }

    /** A refusal is as true when the next one leads. */
    @Test
    void con4_aRefusalOfTheLeaderBeforeIsHeardAndOneOfAStrangerIsNot() {
        core.bootstrap(new Membership(
                List.of(new Member(SELF, List.of(), false), new Member(OTHER, List.of(), false)), List.of()));
        core.start();
        core.receive(OTHER, new Message.Heartbeat(2, 1, 0));
        settle();
        assertThat(core.propose(Bytes.utf8("passed on"), ProposalKind.CLIENT))
                .isEqualTo(new ProposalOutcome.Forwarded(1));
        settle();
        core.receive(OTHER, new Message.PreVoteResponse(3, false, CommitPoint.NONE));
        assertThat(core.term()).isEqualTo(3);

        core.receive(OTHER, new PeerMessage.ProposalsRefused(2, 1, 1, 1, ForwardingRefusal.TRANSFERRING));
        assertThat(core.takeReady(true, 100).orElseThrow().refused())
                .containsExactly(new RefusedForward(1, 1, new ProposalFailure.NotLeader(Optional.empty())));
    }

    private void lead() {
        core.bootstrap(new Membership(
                List.of(new Member(SELF, List.of(), false), new Member(OTHER, List.of(), false)), List.of()));
        core.start();
        settle();
        for (int i = 0; i < 3 * ELECTION_TICKS && core.leaderView().role() != Role.LEADER; i++) {
            core.tick();
            settle();
            core.receive(OTHER, new Message.VoteResponse(core.term(), true, CommitPoint.NONE));
            settle();
        }
        assertThat(core.leaderView().role()).isEqualTo(Role.LEADER);
    }

    private List<Envelope> settle() {
        List<Envelope> sent = new ArrayList<>();
        for (Optional<Ready> next = core.takeReady(true, 100); next.isPresent(); next = core.takeReady(true, 100)) {
            sent.addAll(next.get().messages());
            sent.addAll(next.get().promises());
            core.stored(next.get().sequence());
        }
        return sent;
    }
}
