package io.kvorum.engine.admission;

import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalListener;

/**
 * One proposal of a request's command. A failure and a later term can both show that it will never commit, and only the first of them may
 * lead to another attempt. Consensus may keep this object for long, so it does not refer to the command. Any thread.
 */
final class Attempt implements ProposalListener {
    private static final long UNKNOWN_TERM = Long.MAX_VALUE;

    private final Proposals proposals;
    private final long requestId;
    private long term = UNKNOWN_TERM;
    private boolean ended;

    Attempt(Proposals proposals, long requestId) {
        this.proposals = proposals;
        this.requestId = requestId;
    }

    @Override
    public synchronized void onTerm(long only) {
        term = only;
    }

    @Override
    public void accept(ProposalFailure failure) {
        // After an unknown outcome the command may still commit, until a later term or the timeout ends the wait (R58).
        if (!failure.outcomeUnknown() && end()) {
            proposals.fail(requestId, failure);
        }
    }

    /** Ends the attempt if an applied entry of this term shows that it was lost. */
    synchronized boolean endIfBefore(long appliedTerm) {
        return term < appliedTerm && end();
    }

    /** A snapshot was installed, and may contain the command. */
    synchronized void forgetTerm() {
        term = UNKNOWN_TERM;
    }

    private synchronized boolean end() {
        boolean first = !ended;
        ended = true;
        return first;
    }
}
