package io.kvorum.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.simulation.part.MachineDecorator;
import io.kvorum.spi.consensus.CommittedEntry;
import io.kvorum.tck.sim.disk.CrashLoss;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Commands are delivered with term 1 after a blank entry of a later term, as an old leader's can be in Paxos. */
final class DecreasingTermsTest {
    private boolean late;
    private final ThreeMembers cluster =
            new ThreeMembers(1, WrongParts.machine(machine -> new MachineDecorator(machine) {
                @Override
                public void apply(List<CommittedEntry> entries) {
                    super.apply(entries.stream()
                            .map(entry -> late ? inFirstTerm(entry) : entry)
                            .toList());
                }
            }));

    private static CommittedEntry inFirstTerm(CommittedEntry entry) {
        return entry instanceof CommittedEntry.Command command
                ? new CommittedEntry.Command(entry.index(), 1, command.payload())
                : entry;
    }

    @Test
    void onlyAMemberThatHasProposedACommandAgainStops() {
        cluster.nodes.get(0).crash(CrashLoss.NOTHING);
        cluster.call(1, ThreeMembers.put(1));
        cluster.simulation.runFor(Duration.ofMillis(200));
        cluster.nodes.get(0).start();
        cluster.simulation.runFor(Duration.ofSeconds(2));

        late = true;
        cluster.call(2, ThreeMembers.put(1));
        cluster.simulation.runFor(Duration.ofMillis(200));

        assertThat(cluster.nodes).extracting(SimulatedNode::isAlive).containsExactly(true, false, true);
        assertThat(cluster.nodes.get(1).runtime().halted().reason()).contains("of term 1", "ProposalListener.onTerm");
    }
}
