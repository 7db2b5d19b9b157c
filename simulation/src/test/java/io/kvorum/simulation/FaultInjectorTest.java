package io.kvorum.simulation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.kvorum.simulation.node.Fleet;
import io.kvorum.simulation.node.SharedSystems;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.MemberId;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.disk.SimulatedFile;
import io.kvorum.tck.sim.network.SimulatedNetwork;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** What has been healed must not go wrong any more: what is judged afterwards counts on it. */
final class FaultInjectorTest {
    private final Simulation simulation = new Simulation(1);
    private final SimulatedNetwork network = new SimulatedNetwork(simulation);
    private final Fleet fleet = new Fleet();
    private final FaultInjector faults = new FaultInjector(
            simulation,
            network,
            fleet,
            new SharedSystems(simulation, network),
            new Coverage(),
            new Trace(simulation),
            new MajorityLoss(fleet, () -> {}, survivor -> {}));

    @Test
    void theEndOfAPartitionLeavesTheLinksThatAnotherStillCuts() {
        for (int id = 1; id <= 2; id++) {
            fleet.add(new SimulatedNode(simulation, network, DefaultParts.raft(), new MemberId(id)));
        }
        fleet.nodes().forEach(faults::startIfDown);
        faults.inject(new Fault.Isolate(0, Duration.ofSeconds(3)));
        faults.inject(new Fault.Isolate(1, Duration.ofSeconds(1)));

        simulation.runFor(Duration.ofSeconds(2));
        assertThat(network.isIsolated(new MemberId(1))).isTrue();
        simulation.runFor(Duration.ofSeconds(2));
        assertThat(network.isIsolated(new MemberId(1))).isFalse();
    }

    @Test
    void healingTakesBackDiskFailuresThatAreStillToCome() {
        SimulatedNode node = new SimulatedNode(simulation, network, DefaultParts.raft(), new MemberId(1));
        fleet.add(node);
        faults.startIfDown(node);
        node.disk().failNextWrite();
        node.disk().failNextSync();
        faults.heal();
        SimulatedFile file = node.disk().open(Path.of("node-1/anything"));
        assertThatCode(() -> {
                    file.append(new byte[1]);
                    file.sync();
                })
                .doesNotThrowAnyException();
    }
}
