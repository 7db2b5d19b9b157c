package io.kvorum.ratis;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusException;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.LogProgress;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalKind;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import io.kvorum.spi.volume.Volume;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Consensus implemented with Apache Ratis. */
final class RatisConsensus implements Consensus {
    private static final ConsensusStatus NOT_STARTED =
            new ConsensusStatus(ConsensusStatus.Role.FOLLOWER, Optional.empty(), 0, 0, 0, 0, List.of());

    private final RatisSettings settings;
    private final ConsensusContext context;
    private final Supplier<Volume> volume;
    private volatile Optional<RatisMember> member = Optional.empty();
    private volatile boolean closed;

    RatisConsensus(RatisSettings settings, ConsensusContext context, Supplier<Volume> volume) {
        this.volume = volume;
        this.settings = settings;
        this.context = context;
    }

    @Override
    public void start(ReplicatedStateMachine machine) {
        if (member.isPresent() || closed) {
            throw new IllegalStateException("consensus can be started only once");
        }
        AppliedState applied = machine.applied();
        RatisMember started = new RatisMember(settings, context, volume.get(), machine, applied);
        member = Optional.of(started);
        started.start(applied);
    }

    private Optional<RatisMember> running() {
        return closed ? Optional.empty() : member;
    }

    @Override
    public void propose(Bytes command, ProposalKind kind, Consumer<ProposalFailure> onFailure) {
        running()
                .ifPresentOrElse(
                        one -> one.proposals().propose(command, kind == ProposalKind.CLIENT, onFailure),
                        () -> onFailure.accept(new ProposalFailure.NotLeader(Optional.empty())));
    }

    @Override
    public void changeMembership(MembershipChange change, Bytes changeContext, Consumer<ProposalFailure> onFailure) {
        running()
                .ifPresentOrElse(
                        one -> one.memberships().change(change, changeContext, onFailure),
                        () -> onFailure.accept(new ProposalFailure.NotLeader(Optional.empty())));
    }

    @Override
    public CompletionStage<Long> readIndex() {
        return running()
                .flatMap(one -> one.node().map(node -> one.reads().ask(node)))
                .orElseGet(() -> CompletableFuture.failedFuture(ReadIndexRequests.noLeader(Optional.empty())));
    }

    @Override
    public CompletionStage<Void> transferLeadership(MemberId to) {
        Optional<RatisMember> one = running();
        if (one.isEmpty()) {
            return CompletableFuture.failedFuture(
                    new ConsensusException(new ProposalFailure.NotLeader(Optional.empty())));
        }
        return one.get().transfer(to);
    }

    @Override
    public LogProgress logProgress() {
        return closed ? LogProgress.IDLE : member.map(RatisMember::logProgress).orElse(LogProgress.IDLE);
    }

    @Override
    public ConsensusStatus status() {
        ConsensusStatus status = member.map(RatisMember::status).orElse(NOT_STARTED);
        return closed
                ? new ConsensusStatus(
                        ConsensusStatus.Role.FOLLOWER,
                        Optional.empty(),
                        status.term(),
                        status.commitIndex(),
                        status.lastIndex(),
                        0,
                        List.of())
                : status;
    }

    /** The current configuration of Ratis; empty during joint consensus. */
    Optional<Configuration> configuration() {
        return member.flatMap(RatisMember::node).flatMap(node -> Configuration.read(node.configuration()));
    }

    @Override
    public void close() {
        boolean first = !closed;
        closed = true;
        if (first) {
            member.ifPresent(RatisMember::close);
        }
    }
}
