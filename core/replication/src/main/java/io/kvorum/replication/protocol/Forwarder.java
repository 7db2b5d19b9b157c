package io.kvorum.replication.protocol;

import io.kvorum.replication.message.ForwardedCommand;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.replication.outcome.ProposalOutcome;
import io.kvorum.replication.outcome.RefusedForward;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;

/** Forwards proposals and reads to the leader of one term (CON-8), or fails them while no leader is known. */
public final class Forwarder {
    private final Replica member;

    /** By request ID, whether each was open at the last tick. */
    private final TreeMap<Long, Boolean> openReads = new TreeMap<>();

    private List<ForwardedCommand> forwards = new ArrayList<>();
    private long firstForward;
    private long forwardBytes;

    public Forwarder(Replica member) {
        this.member = member;
    }

    /** Repeats the reads that have been open for a whole tick, because requests and responses may be lost. */
    public void tick() {
        openReads.replaceAll((id, old) -> {
            if (old) {
                member.leader().ifPresent(leader -> askForIndex(leader, id));
            }
            return true;
        });
    }

    public ProposalOutcome propose(Bytes command, ProposalKind kind) {
        // Before something of this life is durable, its incarnation could be given again.
        if (!member.isLed() || !member.log().pipeline().hasStored()) {
            return new ProposalOutcome.Refused(new ProposalFailure.NotLeader(Optional.empty()));
        }
        if (forwardBytes > member.limits().pendingBytesMax()) {
            return new ProposalOutcome.Refused(new ProposalFailure.Overloaded());
        }
        long sequence = member.takeForwardSequences(1);
        if (forwards.isEmpty()) {
            firstForward = sequence;
        }
        forwards.add(new ForwardedCommand(kind, command));
        forwardBytes += command.length();
        if (forwardBytes >= member.limits().appendBytesMax()) {
            flush();
        }
        return new ProposalOutcome.Forwarded(sequence);
    }

    /** Sends the commands of this turn as one message. */
    public void flush() {
        if (forwards.isEmpty()) {
            return;
        }
        MemberId leader = member.leader().orElseThrow();
        member.outbox()
                .send(
                        leader,
                        new PeerMessage.ForwardedProposals(
                                member.term(), member.incarnation(), firstForward, forwards));
        forwards = new ArrayList<>();
        forwardBytes = 0;
    }

    public void readIndex(long requestId) {
        if (!member.isLed()) {
            member.outbox().failRead(requestId);
            return;
        }
        openReads.put(requestId, false);
        askForIndex(member.leader().get(), requestId);
    }

    private void askForIndex(MemberId leader, long requestId) {
        member.outbox().send(leader, new PeerMessage.ReadIndexRequest(member.term(), requestId));
    }

    public void onReadIndexResponse(MemberId from, PeerMessage.ReadIndexResponse response) {
        if (member.leader().equals(Optional.of(from)) && openReads.remove(response.requestId()) != null) {
            member.outbox().answerRead(response.requestId(), response.index());
        }
    }

    /** Fails the open reads and the unsent commands. Call it, and discard this object, before the term or the leader changes. */
    public void abandon() {
        openReads.keySet().forEach(member.outbox()::failRead);
        if (!forwards.isEmpty()) {
            member.outbox()
                    .refuseForward(new RefusedForward(
                            firstForward, forwards.size(), new ProposalFailure.NotLeader(Optional.empty())));
        }
    }
}
