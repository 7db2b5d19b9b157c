package io.kvorum.replication.protocol;

import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.message.ForwardGate;
import io.kvorum.replication.message.ForwardedCommand;
import io.kvorum.replication.message.ForwardingRefusal;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.replication.outcome.ProposalOutcome;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ProposalKind;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Appends a leader's own and forwarded commands, each at most once (CON-9), while memory and disk space allow it. */
public final class LeaderProposals {
    private final Replica member;
    private final ForwardGate gate;
    private final BooleanSupplier paused;

    /** All commands are refused while {@code paused} is true, for example during a leadership transfer. */
    public LeaderProposals(Replica member, ForwardGate gate, BooleanSupplier paused) {
        this.member = member;
        this.gate = gate;
        this.paused = paused;
    }

    public ProposalOutcome propose(Bytes command, ProposalKind kind) {
        ForwardingRefusal reason = refusal(kind);
        if (reason != null) {
            return new ProposalOutcome.Refused(reason.toFailure());
        }
        return new ProposalOutcome.Appended(member.append(LogEntry.Kind.COMMAND, command), member.term());
    }

    /** Why nothing can be appended for this kind now; null if it can. */
    private @Nullable ForwardingRefusal refusal(ProposalKind kind) {
        if (paused.getAsBoolean()) {
            return ForwardingRefusal.TRANSFERRING;
        }
        if (kind == ProposalKind.CLIENT && member.logLacksSpace()) {
            return ForwardingRefusal.NO_SPACE;
        }
        // What the node itself wants may go further, but not without end.
        long limit = member.limits().pendingBytesMax() * (kind == ProposalKind.CLIENT ? 1 : 2);
        return member.log().pendingBytes() > limit ? ForwardingRefusal.OVERLOADED : null;
    }

    public void onForwardedProposals(MemberId from, PeerMessage.ForwardedProposals proposals) {
        if (!gate.pass(from, proposals)) {
            return;
        }
        long sequence = proposals.firstSequence();
        for (ForwardedCommand forwarded : proposals.commands()) {
            ForwardingRefusal reason =
                    forwarded.acceptable() ? refusal(forwarded.kind()) : ForwardingRefusal.NO_COMMAND;
            if (reason == null) {
                member.append(LogEntry.Kind.COMMAND, forwarded.command());
            } else {
                member.outbox()
                        .send(
                                from,
                                new PeerMessage.ProposalsRefused(
                                        member.term(), proposals.incarnation(), sequence, 1, reason));
            }
            sequence++;
        }
    }
}
