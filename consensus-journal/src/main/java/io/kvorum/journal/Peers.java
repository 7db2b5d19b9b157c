package io.kvorum.journal;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import io.kvorum.spi.peer.PeerChannel;
import io.kvorum.spi.peer.PeerReceiver;
import io.kvorum.spi.runtime.Clock;
import io.kvorum.spi.runtime.Metrics;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Sends and receives {@link PeerMessage}s: forwarded proposals, announcements of new entries, and pings. Any thread. */
final class Peers implements PeerReceiver {
    private final MemberId self;
    private final PeerChannel channel;
    private final Clock clock;
    private final ReplicatedStateMachine machine;
    private final Proposals proposals;
    private final Supplier<LeaderState> state;
    private final Runnable onProposal;
    private final Consumer<PeerMessage.Appended> onAppended;
    private final LeaderProbe probe;
    private final Metrics.Counter refused;
    private final ProposalDeduplicator seen = new ProposalDeduplicator();
    private final Map<MemberId, ConsensusStatus.Peer> progress = new ConcurrentHashMap<>();

    /**
     * @param onProposal wakes the journal lane when another member's proposal was queued
     * @param onAppended wakes the journal lane when new entries are announced
     */
    Peers(
            MemberId self,
            PeerChannel channel,
            Clock clock,
            Metrics metrics,
            ReplicatedStateMachine machine,
            Proposals proposals,
            Supplier<LeaderState> state,
            Runnable onProposal,
            Consumer<PeerMessage.Appended> onAppended,
            LeaderProbe probe) {
        this.self = self;
        this.channel = channel;
        this.clock = clock;
        this.machine = machine;
        this.proposals = proposals;
        this.state = state;
        this.onProposal = onProposal;
        this.onAppended = onAppended;
        this.probe = probe;
        this.refused = metrics.counter(
                "kvorum_journal_messages_refused_total", "Peer messages that were malformed or rejected.");
        channel.receive(this);
    }

    void forward(MemberId leader, long epoch, long number, boolean fromClient, Bytes command) {
        send(leader, PeerChannel.Urgency.BULK, new PeerMessage.Forward(epoch, number, fromClient, command));
    }

    /** Sends an announcement to all other members. */
    void announce(Membership membership, PeerMessage.Appended appended) {
        if (membership.members().size() > 1) {
            for (Member member : membership.members()) {
                if (!member.id().equals(self)) {
                    send(member.id(), PeerChannel.Urgency.URGENT, appended);
                }
            }
        }
    }

    void ping(MemberId leader) {
        send(leader, PeerChannel.Urgency.URGENT, new PeerMessage.Ping());
    }

    void reportProgress(MemberId leader, long last) {
        send(leader, PeerChannel.Urgency.URGENT, new PeerMessage.Progress(last));
    }

    private void send(MemberId to, PeerChannel.Urgency urgency, PeerMessage message) {
        channel.send(to, urgency, message.encode());
    }

    /** Forgets the state of the previous epoch. */
    void beginEpoch() {
        seen.clear();
        progress.clear();
    }

    /** Releases the state of members that have left, so that a long epoch does not accumulate it. */
    void retain(Membership membership) {
        seen.retain(membership);
        progress.keySet().removeIf(id -> membership.find(id).isEmpty());
    }

    /** The progress that followers have reported in this epoch, ordered by id. */
    List<ConsensusStatus.Peer> progress(Membership membership) {
        return membership.members().stream()
                .map(Member::id)
                .filter(id -> !id.equals(self))
                .map(id -> progress.getOrDefault(id, new ConsensusStatus.Peer(id, 0, 0)))
                .toList();
    }

    @Override
    public void onMessage(MemberId from, Bytes encoded) {
        try {
            PeerMessage message = PeerMessage.decode(encoded);
            if (message instanceof PeerMessage.Forward forward) {
                append(from, forward);
            } else if (message instanceof PeerMessage.Refusal refusal) {
                proposals.fail(refusal.number(), failure(refusal));
            } else if (message instanceof PeerMessage.Appended appended) {
                onAppended.accept(appended);
            } else if (message instanceof PeerMessage.Ping) {
                send(from, PeerChannel.Urgency.URGENT, new PeerMessage.Pong());
            } else if (message instanceof PeerMessage.Pong) {
                probe.onPong(from);
            } else if (message instanceof PeerMessage.Progress report) {
                progress.put(from, new ConsensusStatus.Peer(from, report.last(), clock.nanoseconds()));
            }
        } catch (IllegalArgumentException malformed) {
            refused.increment();
        }
    }

    /**
     * Only the first copy of a message may be refused: after the refusal of a duplicate, the sender would retry a
     * command that the first copy has appended. A member that does not lead the epoch cannot recognize duplicates, so
     * it does not respond, and the sender learns the outcome from the journal.
     */
    private void append(MemberId from, PeerMessage.Forward forward) {
        LeaderState now = state.get();
        if (!now.leads() || now.epoch() != forward.epoch() || !seen.isNew(from, forward.number())) {
            return;
        }
        if (!machine.acceptsFrom(from, forward.epoch(), forward.command())) {
            refused.increment();
            refuse(from, forward.number(), PeerMessage.Reason.DROPPED, "the command is not valid from this member");
            return;
        }
        Proposals.Proposal proposal = new Proposals.Proposal(
                forward.epoch(), from.value(), forward.number(), forward.command(), Optional.empty());
        if (proposals.offer(proposal, forward.fromClient())) {
            onProposal.run();
        } else {
            refuse(from, forward.number(), PeerMessage.Reason.OVERLOADED, "");
        }
    }

    private void refuse(MemberId to, long number, PeerMessage.Reason reason, String text) {
        send(to, PeerChannel.Urgency.BULK, new PeerMessage.Refusal(number, reason, text));
    }

    private static ProposalFailure failure(PeerMessage.Refusal refusal) {
        return switch (refusal.reason()) {
            case OVERLOADED -> new ProposalFailure.Overloaded();
            case DROPPED -> new ProposalFailure.Dropped(refusal.text());
        };
    }
}
