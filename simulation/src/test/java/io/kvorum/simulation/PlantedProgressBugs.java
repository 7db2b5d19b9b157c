package io.kvorum.simulation;

import io.kvorum.simulation.node.Parts;
import io.kvorum.simulation.part.ConsensusDecorator;
import io.kvorum.simulation.part.MachineDecorator;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Members that stall their cluster or themselves. */
final class PlantedProgressBugs {
    private PlantedProgressBugs() {}

    static List<PlantedBugs.Bug> all() {
        return List.of(
                withoutFaults("a leader that applies nothing stays the leader", keepsLeading()),
                withoutFaults("a flush waits for the log", flushWaits()));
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
