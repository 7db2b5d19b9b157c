package io.kvorum.raft.core;

import io.kvorum.raft.core.message.CommitPoint;
import io.kvorum.raft.core.message.Message;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.spi.MemberId;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Decides whom this member hears, and compares a message's term with the member's, before its role hears of it: roles deal
 * with their own term only.
 */
public final class TermGate {
    private final MemberState member;
    private final Transitions transitions;
    private final BooleanSupplier withinLease;
    private final Predicate<MemberId> follows;
    private final TermReach reach;

    /**
     * @param withinLease whether the present role has heard a leader so recently that no vote may be given away
     * @param follows whether somebody follows this member, be he removed already
     */
    TermGate(MemberState member, Transitions transitions, BooleanSupplier withinLease, Predicate<MemberId> follows) {
        this.member = member;
        this.transitions = transitions;
        this.withinLease = withinLease;
        this.follows = follows;
        this.reach = new TermReach(member);
    }

    void tick() {
        reach.tick();
    }

    /** Whether the role is to hear of the message; the member has adopted its higher term by then if it should. */
    boolean admits(MemberId from, PeerMessage message) {
        boolean heard = hears(from, message);
        if (heard
                && message instanceof Message.Election election
                && !member.newcomers().isVisitor(from)) {
            learnCommit(election.committed());
        }
        if (refusesRemoved(from, message) || !heard) {
            return false;
        }
        if (message.term() < member.term()) {
            answerStale(from, message);
            return false;
        }
        return message.term() == member.term() || entersTermOf(from, message);
    }

    private boolean hears(MemberId from, PeerMessage message) {
        return member.knows(from)
                || member.leader().isPresent() && member.leader().get().equals(from)
                || follows.test(from)
                || member.newcomers().hears(from, message);
    }

    private void learnCommit(CommitPoint point) {
        if (point.index() > member.log().commit() && member.log().termAt(point.index()) == point.term()) {
            transitions.commitTo(point.index());
        }
    }

    /** Who was removed raises nobody's term; it is told what is committed, from which it may learn of its removal. */
    private boolean refusesRemoved(MemberId from, PeerMessage message) {
        boolean refuses = asksForVote(message) && member.membership().removed().contains(from);
        if (refuses) {
            refuseVote(from);
        }
        return refuses;
    }

    /** A leader that was deposed, or a member whose log is behind, is told the term; else it would never learn it. */
    private void answerStale(MemberId from, PeerMessage message) {
        if (isFromLeader(message)) {
            member.outbox().send(from, new Message.AppendRejected(member.term(), 0, 0, 0));
        } else if (asksForVote(message)) {
            refuseVote(from);
        } else if (message instanceof PeerMessage.ForwardedProposals proposals) {
            member.refuseLate(from, proposals);
        } else if (message instanceof PeerMessage.ProposalsRefused refusal) {
            member.onRefusal(from, refusal);
        }
    }

    private void refuseVote(MemberId candidate) {
        member.outbox().send(candidate, new Message.PreVoteResponse(member.term(), false, member.commitPoint()));
    }

    private boolean entersTermOf(MemberId from, PeerMessage message) {
        boolean forced = message instanceof Message.VoteRequest vote && vote.transfer();
        if (asksForVote(message) && !forced && withinLease.getAsBoolean()) {
            // A member that was cut off must not depose a leader that has its majority.
            return false;
        }
        // Pre-votes name a term that nobody has entered yet.
        boolean hypothetical = message instanceof Message.PreVoteRequest
                || message instanceof Message.PreVoteResponse response && response.granted();
        if (hypothetical) {
            return true;
        }
        long reached = reach.towards(message.term());
        boolean arrives = reached == message.term();
        if (reached > member.term()) {
            transitions.becomeFollower(
                    reached, arrives && isFromLeader(message) ? Optional.of(from) : Optional.empty());
        }
        return arrives;
    }

    static boolean asksForVote(PeerMessage message) {
        return message instanceof Message.VoteRequest || message instanceof Message.PreVoteRequest;
    }

    static boolean isFromLeader(PeerMessage message) {
        return message instanceof Message.AppendRequest
                || message instanceof Message.Heartbeat
                || message instanceof PeerMessage.SnapshotOffer;
    }
}
