package io.kvorum.raft.core.message;

import static io.kvorum.replication.message.MessageChecks.number;
import static io.kvorum.replication.message.MessageChecks.require;

import io.kvorum.raft.core.TermGate;
import io.kvorum.replication.log.TermRuns;
import io.kvorum.replication.message.MessageChecks;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.spi.MemberId;

/**
 * What the fields of a message may be, whatever the receiver's state: what breaks these rules no member in order has sent.
 * Rules that need the state are the roles' and the {@link TermGate}'s.
 *
 * <table>
 * <caption>Fields</caption>
 * <tr><td>every number but ids of reads</td><td>0 to {@link MessageChecks#NUMBER_MAX}, so that none overflows that follows from it</td></tr>
 * <tr><td>a candidate's last term</td><td>below the term it campaigns in</td></tr>
 * <tr><td>what is committed</td><td>of no later term than the message; in a candidate's own log</td></tr>
 * <tr><td>entries</td><td>terms from the previous entry's to the message's, never descending; what each kind holds</td></tr>
 * <tr><td>a hint where logs may agree</td><td>not above what was rejected</td></tr>
 * <tr><td>commands that are forwarded or refused</td><td>1 to {@link MessageChecks#COMMANDS_MAX}</td></tr>
 * <tr><td>a snapshot</td><td>of an entry, of no later term than the message</td></tr>
 * <tr><td>members</td><td>one that votes at least, nobody twice, nobody who is removed as well</td></tr>
 * </table>
 */
public final class MessageRules implements MessageHandler {

    private static final MessageRules RULES = new MessageRules();

    private MessageRules() {}

    /**
     * Checks a message that has arrived. Any thread.
     *
     * @throws io.kvorum.replication.message.ImplausibleMessageException if it breaks a rule
     */
    public static void check(MemberId from, PeerMessage message) {
        MessageChecks.check(message);
        RULES.handle(from, message);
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
    public void onHeartbeat(MemberId from, Message.Heartbeat heartbeat) {
        number("committed index", heartbeat.commit());
        number("round", heartbeat.round());
    }

    @Override
    public void onHeartbeatResponse(MemberId from, Message.HeartbeatResponse response) {
        number("round", response.round());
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

    @Override
    public void onAppendRequest(MemberId from, Message.AppendRequest request) {
        number("committed index", request.commit());
    }

    // MessageChecks has validated the shared messages.

    @Override
    public void onForwardedProposals(MemberId from, PeerMessage.ForwardedProposals message) {}

    @Override
    public void onProposalsRefused(MemberId from, PeerMessage.ProposalsRefused message) {}

    @Override
    public void onReadIndexRequest(MemberId from, PeerMessage.ReadIndexRequest message) {}

    @Override
    public void onReadIndexResponse(MemberId from, PeerMessage.ReadIndexResponse message) {}

    @Override
    public void onSnapshotOffer(MemberId from, PeerMessage.SnapshotOffer message) {}
}
