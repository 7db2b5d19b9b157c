package io.kvorum.raft.core;

import io.kvorum.raft.core.log.LogEntry;
import io.kvorum.raft.core.log.TermRuns;
import io.kvorum.raft.core.message.ForwardGate;
import io.kvorum.raft.core.message.ForwardedCommand;
import io.kvorum.raft.core.message.ForwardingRefusal;
import io.kvorum.raft.core.message.ImplausibleMessageException;
import io.kvorum.raft.core.message.Message;
import io.kvorum.raft.core.outcome.ProposalOutcome;
import io.kvorum.raft.core.outcome.StepDown;
import io.kvorum.raft.membership.MembershipRecord;
import io.kvorum.raft.membership.MembershipTransition;
import io.kvorum.raft.progress.Progress;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalKind;
import java.util.Optional;

/** Leads a term: the only one that appends, and the judge of what is committed. */
final class Leader extends Role {
    private final Replication replication;
    private final ReadRounds reads;
    private final LackOfSpace lackOfSpace;
    private final SlowLog slowLog;
    private final ForwardGate gate;
    private Optional<MemberId> transferTarget = Optional.empty();
    private boolean leaving;
    private int elapsed;

    Leader(MemberState member, Transitions transitions) {
        super(member, transitions);
        this.replication = new Replication(member);
        this.reads = new ReadRounds(member);
        this.gate = member.beginForwardGate();
        this.lackOfSpace = new LackOfSpace(member, replication);
        this.slowLog = new SlowLog(member, replication);
    }

    /** Appends the first entry of the term; committing it commits whatever earlier leaders left. */
    void begin() {
        append(LogEntry.Kind.BLANK, Bytes.EMPTY);
    }

    Replication replication() {
        return replication;
    }

    Optional<MemberId> transferTarget() {
        return transferTarget;
    }

    @Override
    ConsensusStatus.Role kind() {
        return ConsensusStatus.Role.LEADER;
    }

    @Override
    boolean withinLease() {
        return true;
    }

    @Override
    void tick() {
        elapsed++;
        if (elapsed >= member.settings().electionTicks()) {
            elapsed = 0;
            transferTarget = Optional.empty();
            if (!replication.checkMajorityActive()) {
                stepDown(StepDown.NO_QUORUM);
                return;
            }
        }
        SlowLog.Verdict disk = slowLog.tick();
        if (disk == SlowLog.Verdict.STEP_DOWN) {
            handOver();
            stepDown(StepDown.SLOW_LOG);
            return;
        }
        if (disk == SlowLog.Verdict.TRANSFER && transferTarget.isEmpty() && !leaving) {
            member.outbox().stepDown(StepDown.SLOWER_THAN_OTHERS);
            transferLeadership(slowLog.successor());
        }
        if (hasCommittedInTerm()) {
            member.led();
        }
        if (transferTarget.isEmpty() && !leaving) {
            lackOfSpace.tick();
        }
        replication.tickDepartures();
        replication.beginRound();
    }

    private void stepDown(StepDown reason) {
        member.outbox().stepDown(reason);
        transitions.becomeFollower(member.term(), Optional.empty());
    }

    /** Lets somebody campaign at once who has everything, if there is one. */
    void handOver() {
        for (MemberId voter : member.membership().voters()) {
            if (replication.hasAll(voter)) {
                member.outbox().send(voter, new Message.TimeoutNow(member.term()));
                return;
            }
        }
    }

    /** Whether an entry of this term is committed: before that the commit index may be behind the truth. */
    boolean hasCommittedInTerm() {
        return member.log().termAt(member.log().commit()) == member.term();
    }

    @Override
    ProposalOutcome propose(Bytes command, ProposalKind kind) {
        ForwardingRefusal reason = refusal(kind);
        if (reason != null) {
            return new ProposalOutcome.Refused(reason.toFailure());
        }
        return new ProposalOutcome.Appended(append(LogEntry.Kind.COMMAND, command), member.term());
    }

    /** Why nothing can be appended for this kind now; null if it can. */
    private ForwardingRefusal refusal(ProposalKind kind) {
        if (transferTarget.isPresent() || leaving) {
            return ForwardingRefusal.TRANSFERRING;
        }
        if (kind == ProposalKind.CLIENT && member.logLacksSpace()) {
            return ForwardingRefusal.NO_SPACE;
        }
        // What the node itself wants may go further, but not without end.
        long limit = member.settings().pendingBytesMax() * (kind == ProposalKind.CLIENT ? 1 : 2);
        return member.log().pendingBytes() > limit ? ForwardingRefusal.OVERLOADED : null;
    }

    private long append(LogEntry.Kind kind, Bytes payload) {
        long index = member.log().lastIndex() + 1;
        member.log().append(new LogEntry(index, member.term(), kind, payload));
        return index;
    }

    @Override
    public void onForwardedProposals(MemberId from, Message.ForwardedProposals proposals) {
        if (!gate.pass(from, proposals)) {
            return;
        }
        long sequence = proposals.firstSequence();
        for (ForwardedCommand forwarded : proposals.commands()) {
            ForwardingRefusal reason =
                    forwarded.acceptable() ? refusal(forwarded.kind()) : ForwardingRefusal.NO_COMMAND;
            if (reason == null) {
                append(LogEntry.Kind.COMMAND, forwarded.command());
            } else {
                member.outbox()
                        .send(
                                from,
                                new Message.ProposalsRefused(
                                        member.term(), proposals.incarnation(), sequence, 1, reason));
            }
            sequence++;
        }
    }

    @Override
    Optional<ProposalFailure> changeMembership(MembershipChange change, Bytes context) {
        if (transferTarget.isPresent() || leaving) {
            return Optional.of(new ProposalFailure.Dropped("leadership is being transferred"));
        }
        // Two changes that overlap, or one by a leader that does not know what is committed, could make two majorities
        // that do not overlap. Whoever stores a change must store with it that the one before is committed, which the
        // leader can tell only when it has stored that itself.
        if (member.log().hasOpenMembership() || member.tellableCommit() < member.membershipIndex()) {
            return Optional.of(new ProposalFailure.Dropped("another membership change is in progress"));
        }
        if (!hasCommittedInTerm()) {
            return Optional.of(
                    new ProposalFailure.Dropped("the new leader has not committed an entry in its term yet"));
        }
        Optional<String> refusal = MembershipTransition.refusal(member.membership(), change);
        if (refusal.isPresent()) {
            return Optional.of(new ProposalFailure.Dropped(refusal.get()));
        }
        MembershipRecord after = new MembershipRecord(MembershipTransition.apply(member.membership(), change), context);
        append(LogEntry.Kind.MEMBERSHIP, after.encode());
        return Optional.empty();
    }

    @Override
    Optional<ProposalFailure> transferLeadership(MemberId to) {
        if (!member.majority().contains(to)) {
            return Optional.of(new ProposalFailure.Dropped("member " + to + " is not a voting member"));
        }
        if (to.equals(member.self())) {
            return Optional.empty();
        }
        transferTarget = Optional.of(to);
        elapsed = 0;
        continueTransfer(to);
        return Optional.empty();
    }

    private void continueTransfer(MemberId follower) {
        if (transferTarget.equals(Optional.of(follower)) && replication.hasAll(follower)) {
            member.outbox().send(follower, new Message.TimeoutNow(member.term()));
        }
    }

    @Override
    void readIndex(long requestId) {
        reads.add(Optional.empty(), requestId);
    }

    @Override
    public void onReadIndexRequest(MemberId from, Message.ReadIndexRequest request) {
        reads.add(Optional.of(from), request.requestId());
    }

    @Override
    void beforeReady() {
        if (reads.wantsRound() && hasCommittedInTerm()) {
            if (member.majority().isOnly(member.self())) {
                reads.answerAll(member.log().commit());
            } else {
                reads.begin(replication.beginRound(), member.log().commit());
            }
        }
        replication.sendAll();
    }

    @Override
    void leave() {
        reads.abandon();
    }

    @Override
    void onStored() {
        advanceCommit();
    }

    /** Only an entry of its own term may be committed by counting; the earlier ones are committed with it. */
    private void advanceCommit() {
        long reached = replication.majorityMatch();
        if (reached > member.log().commit() && member.log().termAt(reached) == member.term()) {
            transitions.commitTo(reached);
            member.led();
        }
    }

    @Override
    void onMembershipChanged(Membership before) {
        replication.updateMembers(before);
        if (!member.mayCampaign()) {
            leaving = true;
            member.holdBack(member.membershipIndex());
            transferTarget = Optional.empty();
            leaveToHeir();
            return;
        }
        if (transferTarget.isPresent() && !member.majority().contains(transferTarget.get())) {
            transferTarget = Optional.empty();
        }
        advanceCommit();
        // Whose word is missing may not count any more, and nobody else may be left to give one.
        reads.confirmed(replication.majorityRound());
    }

    /**
     * A leader that was removed leads on until somebody who votes has all it has and knows of the removal: before that it
     * may be the only one that knows, and the other one of two could not be elected without it. It commits nothing alone
     * meanwhile, and its machine hears of the removal afterwards, as it is the end of the member.
     */
    private void leaveToHeir() {
        for (MemberId voter : member.membership().voters()) {
            if (replication.hasAll(voter) && replication.progress(voter).knownCommit() >= member.membershipIndex()) {
                leaving = false;
                member.releaseHeld();
                replication.sendAll();
                member.outbox().send(voter, new Message.TimeoutNow(member.term()));
                stepDown(StepDown.REMOVED);
                return;
            }
        }
    }

    @Override
    public void onAppendAccepted(MemberId from, Message.AppendAccepted response) {
        Progress progress = replication.progress(from);
        if (progress == null) {
            return;
        }
        requireInLog(response.matchIndex());
        progress.noteActivity();
        if (progress.state() == Progress.State.SNAPSHOT
                && member.log().termAt(response.matchIndex()) != TermRuns.UNKNOWN) {
            progress.endSnapshot(response.matchIndex());
        }
        if (progress.accepted(response.matchIndex())) {
            advanceCommit();
            continueTransfer(from);
        }
    }

    @Override
    public void onAppendRejected(MemberId from, Message.AppendRejected response) {
        Progress progress = replication.progress(from);
        if (progress == null) {
            return;
        }
        requireInLog(response.rejectedIndex());
        progress.noteActivity();
        // The follower has nothing later than hintTerm at hintIndex: skip our entries of later terms too.
        long agree = member.log().lastIndexWithTermAtMost(response.hintIndex(), response.hintTerm());
        progress.rejected(response.rejectedIndex(), agree + 1);
    }

    @Override
    public void onAcknowledgementsLost(MemberId from, Message.AcknowledgementsLost loss) {
        Progress progress = replication.progress(from);
        // A lower match means that the message is a duplicate.
        if (progress != null && progress.match() >= loss.index()) {
            progress.forgetMatch();
        }
    }

    @Override
    public void onHeartbeatResponse(MemberId from, Message.HeartbeatResponse response) {
        Progress progress = replication.progress(from);
        if (progress == null) {
            return;
        }
        if (response.round() > replication.round()) {
            throw new ImplausibleMessageException("a response to heartbeat round " + response.round()
                    + ", but the latest round is " + replication.round());
        }
        progress.noteActivity();
        progress.noteRound(response.round());
        replication.probe(from, progress);
        reads.confirmed(replication.majorityRound());
        if (leaving) {
            leaveToHeir();
        }
    }

    @Override
    public void onAppendRequest(MemberId from, Message.AppendRequest request) {
        throw twoLeaders(from);
    }

    @Override
    public void onHeartbeat(MemberId from, Message.Heartbeat heartbeat) {
        throw twoLeaders(from);
    }

    @Override
    public void onSnapshotOffer(MemberId from, Message.SnapshotOffer offer) {
        throw twoLeaders(from);
    }

    private void requireInLog(long index) {
        if (index > member.log().lastIndex()) {
            throw new ImplausibleMessageException("a response about entry " + index + ", but the log ends at "
                    + member.log().lastIndex());
        }
    }

    private ImplausibleMessageException twoLeaders(MemberId from) {
        return new ImplausibleMessageException(
                "member " + from + " claims to be the leader of term " + member.term() + ", but this member is");
    }
}
