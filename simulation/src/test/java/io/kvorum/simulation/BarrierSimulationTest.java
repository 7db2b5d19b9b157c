package io.kvorum.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.engine.join.Application;
import io.kvorum.engine.join.ClusterEvidence;
import io.kvorum.engine.join.Decision;
import io.kvorum.engine.join.Founders;
import io.kvorum.engine.join.LocalData;
import io.kvorum.simulation.host.ApplicantProcess;
import io.kvorum.simulation.node.SimulatedNode;
import io.kvorum.spi.MemberId;
import io.kvorum.spi.consensus.Member;
import io.kvorum.spi.consensus.Membership;
import io.kvorum.tck.sim.SimulatedRuntime;
import io.kvorum.tck.sim.Simulation;
import io.kvorum.tck.sim.network.SimulatedNetwork;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** What other processes conclude from a founder that waits in {@code kvorum await-founders}. */
final class BarrierSimulationTest {
    private final Simulation simulation = new Simulation(1);
    private final SimulatedNetwork network = new SimulatedNetwork(simulation);
    private final List<Member> founders = LongStream.rangeClosed(1, 3)
            .mapToObj(id -> SimulatedNode.founder(new MemberId(id)))
            .toList();
    private final List<Decision> decisions = new ArrayList<>();

    /** Only a running founder proves that all founders have agreed to begin empty. */
    @Test
    void aFounderThatHasAgreedDoesNotTakeTheBarrierForARunningFounder() {
        start(founders.get(0), new LocalData.Agreed());
        start(founders.get(1), new LocalData.ToBeRestored());

        simulation.runFor(Duration.ofSeconds(10));

        assertThat(decisions).isEmpty();
    }

    private void start(Member self, LocalData data) {
        String name = "n" + self.id();
        Founders cluster = new Founders(SimulatedNode.CLUSTER_ID, self.id(), new Membership(founders, List.of()));
        Application application = new Application(
                name, self.peerUrls(), Optional.of(cluster), List.of(), true, false, false, Optional.empty(), data);
        SimulatedRuntime runtime = new SimulatedRuntime(simulation, name, Path.of(name));
        new ApplicantProcess(runtime, network, self.id(), self.peerUrls(), UnaryOperator.identity())
                .apply(application, new Hosts.NoDirectory(), new ClusterEvidence(), decisions::add);
    }
}
