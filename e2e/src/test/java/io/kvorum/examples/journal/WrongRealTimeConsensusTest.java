package io.kvorum.examples.journal;

import io.kvorum.simulation.part.ConsensusDecorator;
import io.kvorum.simulation.part.MachineDecorator;
import io.kvorum.spi.Bytes;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.consensus.AppliedState;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.spi.consensus.Consensus;
import io.kvorum.spi.consensus.ConsensusContext;
import io.kvorum.spi.consensus.ConsensusFactory;
import io.kvorum.spi.consensus.ProposalFailure;
import io.kvorum.spi.consensus.ProposalKind;
import io.kvorum.spi.consensus.ReplicatedStateMachine;
import io.kvorum.tck.ContractRun;
import io.kvorum.tck.FixedConsensusContext;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/**
 * For each promise that threads and files of an algorithm's own can break: a flaw at one of its seams fails the promise's
 * test in real time.
 */
class WrongRealTimeConsensusTest {
    /** The journal with something between it and the machine, its context, or its callers. */
    abstract static class Wrong extends JournalContractTest {
        Consensus consensus(ConsensusContext context) {
            return new ConsensusDecorator(new JournalConsensus(context)) {
                @Override
                public void start(ReplicatedStateMachine machine) {
                    super.start(machine(machine));
                }
            };
        }

        ReplicatedStateMachine machine(ReplicatedStateMachine machine) {
            return machine;
        }

        @Override
        protected ConsensusFactory factory() {
            return new ConsensusFactory() {
                @Override
                public String name() {
                    return "wrong";
                }

                @Override
                public Set<Part> uses() {
                    return Set.of();
                }

                @Override
                public Consensus create(Config config, ConsensusContext context) {
                    return consensus(context);
                }
            };
        }
    }

    static class Con2ReplaysEverything extends Wrong {
        @Override
        ReplicatedStateMachine machine(ReplicatedStateMachine machine) {
            return new MachineDecorator(machine) {
                @Override
                public AppliedState applied() {
                    return AppliedState.NONE;
                }
            };
        }
    }

    static class Con3KeepsItsFilesElsewhere extends Wrong {
        @Override
        Consensus consensus(ConsensusContext context) {
            return super.consensus(new FixedConsensusContext(
                    context.runtime(),
                    context.memberId(),
                    context.clusterId(),
                    context.bootstrap(),
                    context.runtime().directory(),
                    null,
                    null,
                    context.hasPromised(),
                    context::beforeFirstPromise));
        }
    }

    static class Con9ProposesTwice extends Wrong {
        @Override
        Consensus consensus(ConsensusContext context) {
            return new ConsensusDecorator(super.consensus(context)) {
                @Override
                public void propose(Bytes command, ProposalKind kind, Consumer<ProposalFailure> onFailure) {
                    super.propose(command, kind, onFailure);
                    if (command.toUtf8().startsWith("proposer")) {
                        super.propose(command, kind, onFailure);
                    }
                }
            };
        }
    }

    static class Con5StaleReadIndex extends Wrong {
        @Override
        Consensus consensus(ConsensusContext context) {
            return new ConsensusDecorator(super.consensus(context)) {
                @Override
                public CompletionStage<Long> readIndex() {
                    return CompletableFuture.completedFuture(1L);
                }
            };
        }
    }

    static class Con7CallsFromAThreadOfItsOwn extends Wrong {
        @Override
        ReplicatedStateMachine machine(ReplicatedStateMachine machine) {
            return new MachineDecorator(machine) {
                @Override
                public void apply(List<CommittedEntry> entries) {
                    CompletableFuture.runAsync(() -> super.apply(entries), task -> new Thread(task).start())
                            .join();
                }
            };
        }
    }

    static class Con7AsksTheMachineFromAnywhere extends Wrong {
        @Override
        Consensus consensus(ConsensusContext context) {
            return new ConsensusDecorator(new JournalConsensus(context)) {
                private ReplicatedStateMachine machine;

                @Override
                public void start(ReplicatedStateMachine startedMachine) {
                    machine = startedMachine;
                    super.start(startedMachine);
                }

                @Override
                public CompletionStage<Long> readIndex() {
                    return CompletableFuture.completedFuture(machine.applied().index());
                }
            };
        }
    }

    @TestFactory
    Stream<DynamicTest> eachFlawIsNoticed() {
        return Stream.of(
                notices(
                        Con2ReplaysEverything.class,
                        "required_con2_afterARestartEachEntryComesOnceBehindWhatIsApplied"),
                notices(Con3KeepsItsFilesElsewhere.class, "required_con2_aCleanStopAndARestartLoseNothing"),
                notices(Con9ProposesTwice.class, "required_con9_proposalsOfManyThreadsAreEachAppliedOnce"),
                notices(Con5StaleReadIndex.class, "required_con5_theReadIndexCoversEveryWriteAppliedBefore"),
                notices(Con7CallsFromAThreadOfItsOwn.class, "required_con7_callbacksComeOneAtATimeOnTheMachinesLane"),
                notices(
                        Con7AsksTheMachineFromAnywhere.class,
                        "required_con5_theReadIndexCoversEveryWriteAppliedBefore"));
    }

    private static DynamicTest notices(Class<?> wrong, String test) {
        return ContractRun.notices(JournalContractTest.class, wrong, test);
    }
}
