package io.kvorum.examples.paxos;

import io.kvorum.replication.message.MessageChecks;
import io.kvorum.replication.message.PeerMessage;
import io.kvorum.replication.outcome.ProposalOutcome;
import io.kvorum.replication.protocol.Forwarder;
import io.kvorum.replication.protocol.Protocol;
import io.kvorum.replication.protocol.Replica;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.ConsensusStatus.Role;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalKind;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * One member: an acceptor, which runs {@link Phase1} and then {@link Phase2} when it hears no leader. Acceptors accept entries in order, so
 * the ballot of a log's last entry stands for the whole log. The replica's term is the promised ballot.
 */
final class PaxosProtocol extends Protocol {
    private final Replica replica;
    private final Config config;
    private Forwarder forwarder;
    private @Nullable Phase1 candidate;
    private @Nullable Phase2 leader;
    private int ticksLeft;

    PaxosProtocol(Replica replica, Config config) {
        super(replica);
        this.replica = replica;
        this.config = config;
        forwarder = new Forwarder(replica);
        resetTimer();
    }

    private Quorums quorums() {
        return Quorums.of(config, membership().voters());
    }

    @Override
    public void start() {
        if (!quorums().intersect()) {
            LoggerFactory.getLogger(PaxosProtocol.class)
                    .warn("{} do not intersect, so writes can be lost; raise one", quorums());
        }
        if (replica.isAlone()) {
            campaign();
        }
    }

    @Override
    public void tick() {
        forwarder.tick();
        if (leader != null) {
            leader.beginRound();
            if (--ticksLeft <= 0) {
                resetTimer();
                leader.successor = Optional.empty();
                if (!leader.checkQuorumActive()) {
                    stepDown();
                }
            }
        } else if (replica.isTermDurable()) { // otherwise a slow disk would cause one election after another
            if (candidate != null) {
                candidate.prepare();
            } else if (--ticksLeft <= 0) {
                campaign();
            }
        }
    }

    private void resetTimer() {
        ticksLeft = replica.randomElectionTicks();
    }

    @Override
    public void peerGone(MemberId peer) {
        if (replica.leader().equals(Optional.of(peer))) {
            campaign();
        }
    }

    private void campaign() {
        stepDown();
        if (!installing()) {
            replica.enterTerm(quorums().nextBallot(replica.self(), term()));
            candidate = new Phase1(replica, quorums());
            candidate.prepare();
        }
    }

    @Override
    protected void stepDown() {
        if (leader != null) {
            leader.reads.abandon();
        }
        forwarder.abandon();
        forwarder = new Forwarder(replica);
        candidate = null;
        leader = null;
        replica.setLeader(Optional.empty());
        resetTimer();
    }

    @Override
    public void receive(MemberId from, PeerMessage message) {
        MessageChecks.require(membership().find(from).isPresent(), "its sender is not a member");
        if (message.term() > term()) {
            stepDown();
            replica.enterTerm(message.term());
        }
        if (message instanceof PeerMessage.ProposalsRefused refusal) {
            replica.onRefusal(from, refusal);
        } else if (message.term() < term()) {
            replica.outbox().send(from, new PaxosMessage.Preempted(term()));
        } else if (leader != null) {
            leader.receive(from, message);
        } else if (candidate == null) {
            receiveAsAcceptor(from, message);
        } else if (message instanceof PaxosMessage.Promise promise) {
            candidate.onPromise(from, promise);
        }
    }

    private void receiveAsAcceptor(MemberId from, PeerMessage message) {
        if (message instanceof PaxosMessage.Prepare prepare) {
            replica.outbox().promise(from, Phase1.promise(replica, prepare.after()));
        } else if (message instanceof PaxosMessage.Accept accept && !replica.isTooBusyFor(accept)) {
            follow(from);
            accept(from, accept);
        } else if (message instanceof PaxosMessage.Heartbeat heartbeat) {
            learn(heartbeat.chosen());
            follow(from);
            replica.outbox().send(from, new PaxosMessage.Confirmed(term(), heartbeat.round()));
        } else if (message instanceof PeerMessage.SnapshotOffer offer
                && !installing()
                && !replica.needs(offer.meta())) {
            acknowledge(from, offer.meta().index());
        } else if (message instanceof PeerMessage.ReadIndexResponse response) {
            forwarder.onReadIndexResponse(from, response);
        } else if (message instanceof PaxosMessage.TakeOver) {
            campaign();
        }
    }

    private void follow(MemberId from) {
        replica.setLeader(Optional.of(from));
        resetTimer();
    }

    private void accept(MemberId from, PaxosMessage.Accept accept) {
        if (accept.previousIndex() < commitIndex()) {
            acknowledge(from, commitIndex());
        } else if (termAt(accept.previousIndex()) != accept.previousTerm()) {
            replica.outbox().send(from, new PaxosMessage.Gap(term(), accept.previousIndex(), commitIndex()));
        } else {
            replica.log().merge(accept.entries());
            long last = accept.previousIndex() + accept.entries().size();
            long chosen = Math.min(accept.chosen(), last);
            boolean onlyAnnouncesChosen = accept.entries().isEmpty() && chosen > commitIndex();
            learn(chosen);
            if (!onlyAnnouncesChosen) {
                acknowledge(from, last);
            }
        }
    }

    /** The outbox holds the message back until the log is synced. */
    private void acknowledge(MemberId to, long index) {
        replica.outbox().accept(to, new PaxosMessage.Accepted(term(), index));
    }

    private void learn(long chosen) {
        MessageChecks.require(chosen <= lastIndex(), "it commits an entry that this member does not have");
        if (chosen > commitIndex()) {
            commitTo(chosen);
        }
    }

    @Override
    protected void beforeReady() {
        if (candidate != null && candidate.isComplete()) {
            candidate = null;
            leader = new Phase2(replica, quorums());
        }
        if (leader != null) {
            learn(leader.chosen());
            leader.flush();
        }
        forwarder.flush();
    }

    @Override
    public ProposalOutcome propose(Bytes command, ProposalKind kind) {
        return leader != null ? leader.proposals.propose(command, kind) : forwarder.propose(command, kind);
    }

    @Override
    public void readIndex(long requestId) {
        if (leader != null) {
            leader.reads.add(Optional.empty(), requestId);
        } else {
            forwarder.readIndex(requestId);
        }
    }

    @Override
    public Optional<ProposalFailure> transferLeadership(MemberId to) {
        if (leader == null) {
            return Optional.of(new ProposalFailure.NotLeader(replica.leader()));
        }
        if (followers().containsKey(to)) {
            leader.successor = Optional.of(to);
            resetTimer();
            replica.outbox().send(to, new PaxosMessage.TakeOver(term()));
        }
        return Optional.empty();
    }

    @Override
    public Optional<MemberId> transferTarget() {
        return leader != null ? leader.successor : Optional.empty();
    }

    @Override
    protected Role role() {
        return leader != null ? Role.LEADER : candidate != null ? Role.CANDIDATE : Role.FOLLOWER;
    }

    @Override
    protected @Nullable Phase2 replicator() {
        return leader;
    }
}
