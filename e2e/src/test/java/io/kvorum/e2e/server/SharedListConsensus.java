package io.kvorum.e2e.server;

import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusStatus;
import io.kvorum.spi.consensus.ConsensusStatus.Role;
import io.kvorum.spi.consensus.MembershipChange;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalKind;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** One member that follows a {@link SharedList}. */
final class SharedListConsensus implements Consensus {
    private final SharedList list;
    private final ConsensusContext context;
    private ReplicatedStateMachine machine;
    private boolean told;
    private volatile boolean closed;

    SharedListConsensus(SharedList list, ConsensusContext context) {
        this.list = list;
        this.context = context;
    }

    @Override
    public void start(ReplicatedStateMachine startedMachine) {
        machine = startedMachine;
        list.follow(machine.lane().signal(this::deliver));
    }

    private void deliver() {
        if (closed) {
            return;
        }
        if (!told) {
            machine.onLeaderChanged(Optional.of(list.leader()), SharedList.TERM);
        }
        List<CommittedEntry> entries = list.after(machine.applied().index());
        if (!entries.isEmpty()) {
            machine.apply(entries);
        }
        if (!told && leads()) {
            machine.onLeading(SharedList.TERM);
        }
        told = true;
    }

    private boolean leads() {
        return list.leader().equals(context.memberId());
    }

    @Override
    public void propose(Bytes command, ProposalKind kind, Consumer<ProposalFailure> onFailure) {
        list.append(command);
    }

    @Override
    public CompletionStage<Long> readIndex() {
        return CompletableFuture.completedFuture(list.length());
    }

    @Override
    public void changeMembership(MembershipChange change, Bytes why, Consumer<ProposalFailure> onFailure) {
        list.change((MembershipChange.UpdateAddresses) change);
    }

    @Override
    public CompletionStage<Void> transferLeadership(MemberId to) {
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public ConsensusStatus status() {
        return new ConsensusStatus(
                leads() ? Role.LEADER : Role.FOLLOWER,
                Optional.of(list.leader()),
                SharedList.TERM,
                list.length(),
                list.length(),
                context.runtime().clock().nanoseconds(),
                List.of());
    }

    @Override
    public void close() {
        closed = true;
    }
}
