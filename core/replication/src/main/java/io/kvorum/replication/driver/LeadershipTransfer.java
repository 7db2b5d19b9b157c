package io.kvorum.replication.driver;

import io.kvorum.replication.driver.mail.Mail;
import io.kvorum.replication.outcome.LeaderView;
import io.kvorum.replication.protocol.Protocol;
import io.kvorum.spi.consensus.ConsensusException;
import io.kvorum.spi.consensus.ProposalFailure;
import java.util.Optional;

/** The hand-over of leadership that somebody waits for; one at a time. Protocol lane. */
final class LeadershipTransfer {
    private final Protocol core;
    private Mail.Transfer request;

    LeadershipTransfer(Protocol core) {
        this.core = core;
    }

    /** Begins a hand-over; whoever asks while another one goes on is refused. */
    void begin(Mail.Transfer wanted) {
        if (request != null) {
            fail(wanted, new ProposalFailure.Dropped("a leadership transfer is already in progress"));
            return;
        }
        Optional<ProposalFailure> refusal = core.transferLeadership(wanted.to());
        if (refusal.isPresent()) {
            fail(wanted, refusal.get());
        } else {
            request = wanted;
            watch();
        }
    }

    /** Looks whether it is over: another one leads, or the core has given it up. */
    void watch() {
        if (request == null) {
            return;
        }
        LeaderView view = core.leaderView();
        if (view.leader().equals(Optional.of(request.to()))) {
            request.answer().complete(null);
            request = null;
        } else if (view.leader().isPresent() && core.transferTarget().isEmpty()) {
            end(new ProposalFailure.Dropped("timed out waiting for member " + request.to() + " to become the leader"));
        }
    }

    /** Ends it without success, if there is one. */
    void end(ProposalFailure failure) {
        if (request != null) {
            fail(request, failure);
            request = null;
        }
    }

    static void fail(Mail.Transfer request, ProposalFailure failure) {
        request.answer().completeExceptionally(new ConsensusException(failure));
    }
}
