package io.kvorum.examples.paxos;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.simulation.ClusterRun;
import io.kvorum.simulation.SimulationSettings;
import io.kvorum.simulation.node.Parts;
import io.kvorum.tck.Seeds;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Runs whole clusters under crashes, partitions and disk faults: odd seeds with three members, even seeds with five. */
final class PaxosSimulationTest {
    private static final Map<String, String> SETTINGS =
            Map.of("snapshot-count", "60", "snapshot-catchup-entries", "10");

    @TestFactory
    Stream<DynamicTest> aClusterSurvivesFaults() {
        Parts parts = Parts.of(new PaxosPlugin.Factory(), SETTINGS);
        return Seeds.tests(seed -> {
            ClusterRun.Result result = new ClusterRun(seed, SimulationSettings.of(seed % 2 == 0 ? 5 : 3, parts)).run();
            assertThat(result.violations())
                    .as("violations with seed %d, after:%n%s", seed, result.trace())
                    .isEmpty();
        });
    }
}
