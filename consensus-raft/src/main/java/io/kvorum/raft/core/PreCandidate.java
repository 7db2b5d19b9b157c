package io.kvorum.raft.core;

import io.kvorum.raft.core.message.Message;
import io.kvorum.spi.MemberId;
import java.util.Optional;

/**
 * Runs a pre-vote, which leaves the term unchanged. If an election of this term has timed out, its votes still count: they are late when
 * the voters' disks are slow.
 */
final class PreCandidate extends Campaigner {
    private final Optional<Candidate> openElection;

    PreCandidate(MemberState member, Transitions transitions, Optional<Candidate> openElection) {
        super(member, transitions);
        this.openElection = openElection;
    }

    @Override
    Optional<Candidate> openElection() {
        return openElection;
    }

    @Override
    public void onVoteResponse(MemberId from, Message.VoteResponse response) {
        openElection.ifPresent(election -> election.onVoteResponse(from, response));
    }

    /** Asks everybody. Apart from the constructor, as it may end the role. */
    void begin() {
        for (MemberId voter : member.membership().voters()) {
            if (!voter.equals(member.self())) {
                member.outbox()
                        .send(
                                voter,
                                new Message.PreVoteRequest(
                                        member.term() + 1,
                                        member.log().lastIndex(),
                                        member.log().lastTerm(),
                                        member.commitPoint()));
            }
        }
        vote(member.self(), true);
    }

    @Override
    void won() {
        transitions.becomeCandidate(false);
    }

    @Override
    public void onPreVoteResponse(MemberId from, Message.PreVoteResponse response) {
        // A granted answer names the term we would campaign in; one to an earlier question has another.
        if (!response.granted() || response.term() == member.term() + 1) {
            vote(from, response.granted());
        }
    }
}
