package io.kvorum.examples.paxos;

import io.kvorum.replication.log.LogEntry;
import io.kvorum.replication.message.ForwardGate;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.replication.protocol.LeaderProposals;
import io.kvorum.replication.protocol.ReadRounds;
import io.kvorum.replication.protocol.Replica;
import io.kvorum.replication.protocol.Replicator;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;

/** The leader of one ballot. */
final class Phase2 extends Replicator {
    final LeaderProposals proposals;
    final ReadRounds reads;
    Optional<MemberId> successor = Optional.empty();
    private final Replica replica;
    private final Quorums quorums;

    Phase2(Replica replica, Quorums quorums) {
        super(replica);
        this.replica = replica;
        this.quorums = quorums;
        proposals = new LeaderProposals(replica, new ForwardGate(), () -> successor.isPresent());
        reads = new ReadRounds(replica);
        replica.setLeader(Optional.of(replica.self()));
        // Proposes the adopted log again: an acceptor that stores this entry has accepted all of it in this ballot.
        replica.append(LogEntry.Kind.BLANK, Bytes.EMPTY);
    }

    void receive(MemberId from, PeerMessage message) {
        if (message instanceof PaxosMessage.Accepted accepted) {
            accepted(from, accepted.matchIndex());
        } else if (message instanceof PaxosMessage.Gap gap) {
            rejected(from, gap.previousIndex(), gap.chosen() + 1);
        } else if (message instanceof PaxosMessage.Confirmed confirmed) {
            heartbeatConfirmed(from, confirmed.round());
        } else if (message instanceof PeerMessage.ForwardedProposals forwarded) {
            proposals.onForwardedProposals(from, forwarded);
        } else if (message instanceof PeerMessage.ReadIndexRequest read) {
            reads.add(Optional.of(from), read.requestId());
        }
    }

    /** Entries are chosen once a phase 2 quorum has accepted them in this ballot. */
    long chosen() {
        long accepted = quorumMatch();
        return replica.log().termAt(accepted) == replica.term() ? accepted : 0;
    }

    void flush() {
        // A phase 2 quorum suffices for reads: it includes a member of every later leader's phase 1 quorum.
        reads.confirmed(quorumRound());
        if (reads.wantsRound() && replica.hasCommittedInTerm()) {
            reads.begin(beginRound(), replica.log().commit());
            reads.confirmed(quorumRound()); // the leader alone may be a quorum
        }
        sendAll();
    }

    @Override
    protected long quorumValue(ToLongFunction<MemberId> value) {
        return quorums.reached(value);
    }

    @Override
    protected PeerMessage heartbeat(long chosen, long round) {
        return new PaxosMessage.Heartbeat(replica.term(), chosen, round);
    }

    @Override
    protected PeerMessage entriesMessage(long previous, long previousTerm, long chosen, List<LogEntry> entries) {
        return new PaxosMessage.Accept(replica.term(), previous, previousTerm, chosen, entries);
    }
}
