package io.kvorum.simulation;

import io.kvorum.simulation.node.Parts;
import io.kvorum.simulation.part.ConsensusDecorator;
import io.kvorum.simulation.part.MachineDecorator;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalKind;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/** Members that stall their cluster or themselves, or that retry too eagerly. */
final class PlantedProgressBugs {
    private PlantedProgressBugs() {}

    static List<PlantedBugs.Bug> all() {
        return List.of(
                withoutFaults("a leader that applies nothing stays the leader", keepsLeading()),
                withoutFaults("a flush waits for the log", flushWaits()),
                PlantedBugs.bug("a proposal is retried as soon as the leader changes", retriesEarly(), 20));
    }

    private static PlantedBugs.Bug withoutFaults(String name, Parts parts) {
        return new PlantedBugs.Bug(
                name,
                () -> SimulationSettings.of(3, parts)
                        .withFaultPause(Duration.ZERO)
                        .withDuration(Duration.ofSeconds(2))
                        .withoutMembershipChanges(),
                40);
    }

    private static Parts keepsLeading() {
        return WrongParts.consensus((consensus, context) -> new ConsensusDecorator(consensus) {
            @Override
            public CompletionStage<Void> transferLeadership(MemberId to) {
                return context.runtime().lane("progress", 1).isCurrent()
                        ? new CompletableFuture<>()
                        : super.transferLeadership(to);
            }
        });
    }

    private static Parts flushWaits() {
        return WrongParts.consensus((consensus, context) -> new ConsensusDecorator(consensus) {
            @Override
            public void start(ReplicatedStateMachine machine) {
                super.start(new WaitingFlush(machine));
            }
        });
    }

    private static Parts retriesEarly() {
        return WrongParts.consensus((consensus, context) -> new ConsensusDecorator(consensus) {
            private final List<Consumer<ProposalFailure>> sent = new ArrayList<>();

            @Override
            public void propose(Bytes command, ProposalKind kind, Consumer<ProposalFailure> onFailure) {
                sent.add(onFailure);
                super.propose(command, kind, onFailure);
            }

            @Override
            public void start(ReplicatedStateMachine machine) {
                super.start(new MachineDecorator(machine) {
                    @Override
                    public void onLeaderChanged(Optional<MemberId> leader, long term) {
                        sent.forEach(proposal -> proposal.accept(new ProposalFailure.NotLeader(leader)));
                        sent.clear();
                        super.onLeaderChanged(leader, term);
                    }
                });
            }
        });
    }

    private static final class WaitingFlush extends MachineDecorator {
        private CompletableFuture<Boolean> synced = new CompletableFuture<>();
        private long lastEntry;
        private long awaited;
        private long durable;

        WaitingFlush(ReplicatedStateMachine machine) {
            super(machine);
        }

        @Override
        public CompletionStage<Long> makeDurable() {
            awaited = lastEntry;
            synced = new CompletableFuture<>();
            return durable >= awaited ? super.makeDurable() : synced.thenCompose(done -> super.makeDurable());
        }

        @Override
        public void apply(List<CommittedEntry> entries) {
            lastEntry = entries.get(entries.size() - 1).index();
            super.apply(entries);
        }

        @Override
        public void onLogDurable(long index) {
            super.onLogDurable(index);
            durable = index;
            if (durable >= awaited) {
                synced.complete(true);
            }
        }
    }
}
