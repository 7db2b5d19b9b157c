package io.kvorum.raft.core.message;

import io.kvorum.raft.core.TermGate;
import io.kvorum.raft.core.log.LogEntry;
import io.kvorum.raft.core.log.TermRuns;
import io.kvorum.raft.membership.MembershipRecord;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import java.util.HashSet;
import java.util.Set;

/**
 * What the fields of a message may be, whatever the receiver's state: what breaks these rules no member in order has sent.
 * Rules that need the state are the roles' and the {@link TermGate}'s.
 *
 * <table>
 * <caption>Fields</caption>
 * <tr><td>every number but ids of reads</td><td>0 to {@link #NUMBER_MAX}, so that none overflows that follows from it</td></tr>
 * <tr><td>a candidate's last term</td><td>below the term it campaigns in</td></tr>
 * <tr><td>what is committed</td><td>of no later term than the message; in a candidate's own log</td></tr>
 * <tr><td>entries</td><td>terms from the previous entry's to the message's, never descending; what each kind holds</td></tr>
 * <tr><td>a hint where logs may agree</td><td>not above what was rejected</td></tr>
 * <tr><td>commands that are forwarded or refused</td><td>1 to {@link #COMMANDS_MAX}</td></tr>
 * <tr><td>a snapshot</td><td>of an entry, of no later term than the message</td></tr>
 * <tr><td>members</td><td>one that votes at least, nobody twice, nobody who is removed as well</td></tr>
 * </table>
 */
public final class MessageRules implements MessageHandler {
    /** Nothing that is counted comes here: at a million a second it takes 146,000 years. */
    public static final long NUMBER_MAX = 1L << 62;

    /** More than one member can have waiting. */
    static final int COMMANDS_MAX = 1 << 16;

    private static final MessageRules RULES = new MessageRules();

    private MessageRules() {}

    /**
     * Checks a message that has arrived. Any thread.
     *
     * @throws ImplausibleMessageException if it breaks a rule
     */
    public static void check(MemberId from, Message message) {
        number("term", message.term());
        message.deliver(from, RULES);
    }

    @Override
    public void onPreVoteRequest(MemberId from, Message.PreVoteRequest request) {
        candidate(request, request.lastIndex(), request.lastTerm());
    }

    @Override
    public void onVoteRequest(MemberId from, Message.VoteRequest request) {
        candidate(request, request.lastIndex(), request.lastTerm());
    }

    private static void candidate(Message.Election request, long lastIndex, long lastTerm) {
        number("last index", lastIndex);
        number("last term", lastTerm);
        require(lastTerm < request.term(), "a vote request for a term that the candidate's log already contains");
        committed(request);
        require(request.committed().index() <= lastIndex, "the commit index is beyond the end of the log");
    }

    private static void committed(Message.Election message) {
        number("committed index", message.committed().index());
        number("committed term", message.committed().term());
        require(message.committed().term() <= message.term(), "a committed entry has a future term");
    }

    @Override
    public void onPreVoteResponse(MemberId from, Message.PreVoteResponse response) {
        committed(response);
    }

    @Override
    public void onVoteResponse(MemberId from, Message.VoteResponse response) {
        committed(response);
    }

    @Override
    public void onAppendRequest(MemberId from, Message.AppendRequest request) {
        number("previous index", request.previousIndex());
        number("previous term", request.previousTerm());
        number("committed index", request.commit());
        long term = request.previousTerm();
        for (LogEntry entry : request.entries()) {
            require(entry.term() >= term, "entry terms decrease");
            term = entry.term();
            content(entry);
        }
        require(term <= request.term(), "an entry has a future term");
    }

    private static void content(LogEntry entry) {
        switch (entry.kind()) {
            case BLANK -> require(entry.payload().isEmpty(), "a no-op entry has a payload");
            case COMMAND -> {
                // The machine's affair
            }
            case MEMBERSHIP -> members(MembershipRecord.decode(entry.payload()).membership());
        }
    }

    @Override
    public void onAppendAccepted(MemberId from, Message.AppendAccepted response) {
        number("accepted index", response.matchIndex());
    }

    @Override
    public void onAppendRejected(MemberId from, Message.AppendRejected response) {
        number("rejected index", response.rejectedIndex());
        number("hinted index", response.hintIndex());
        require(response.hintIndex() <= response.rejectedIndex(), "the hint is above the rejected index");
        require(
                response.hintTerm() >= TermRuns.UNKNOWN && response.hintTerm() <= response.term(),
                "the hint has an impossible term");
    }

    @Override
    public void onSnapshotOffer(MemberId from, Message.SnapshotOffer offer) {
        number("index of a snapshot", offer.meta().index());
        number("term of a snapshot", offer.meta().term());
        number("length of a snapshot", offer.meta().bytes());
        require(offer.meta().index() > 0 && offer.meta().term() > 0, "a snapshot covers no entry");
        require(offer.meta().term() <= offer.term(), "a snapshot has a future term");
        members(offer.meta().membership());
    }

    @Override
    public void onHeartbeat(MemberId from, Message.Heartbeat heartbeat) {
        number("committed index", heartbeat.commit());
        number("round", heartbeat.round());
    }

    @Override
    public void onHeartbeatResponse(MemberId from, Message.HeartbeatResponse response) {
        number("round", response.round());
    }

    @Override
    public void onReadIndexRequest(MemberId from, Message.ReadIndexRequest request) {
        // Its id is the sender's affair
    }

    @Override
    public void onReadIndexResponse(MemberId from, Message.ReadIndexResponse response) {
        number("read index", response.index());
    }

    @Override
    public void onForwardedProposals(MemberId from, Message.ForwardedProposals proposals) {
        commands(
                proposals.incarnation(),
                proposals.firstSequence(),
                proposals.commands().size());
    }

    @Override
    public void onProposalsRefused(MemberId from, Message.ProposalsRefused refusal) {
        commands(refusal.incarnation(), refusal.firstSequence(), refusal.count());
    }

    private static void commands(long incarnation, long firstSequence, int count) {
        number("incarnation", incarnation);
        number("command number", firstSequence);
        require(count > 0 && count <= COMMANDS_MAX, count + " commands in one message");
    }

    @Override
    public void onAcknowledgementsLost(MemberId from, Message.AcknowledgementsLost loss) {
        number("lost index", loss.index());
        require(loss.index() > 0, "the lost index is 0");
    }

    @Override
    public void onTimeoutNow(MemberId from, Message.TimeoutNow request) {
        // Has no field but its term
    }

    private static void members(Membership membership) {
        require(!membership.voters().isEmpty(), "a membership without voters");
        Set<MemberId> ids = new HashSet<>(membership.removed());
        for (Member member : membership.members()) {
            require(ids.add(member.id()), "a member is listed twice, or as both present and removed");
        }
    }

    private static void number(String name, long value) {
        if (value < 0 || value > NUMBER_MAX) {
            throw new ImplausibleMessageException(name + " " + value + " is impossible");
        }
    }

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new ImplausibleMessageException(otherwise);
        }
    }
}
