package io.kvorum.examples.singlefile;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.simulation.DefaultParts;
import io.kvorum.simulation.SingleMemberRun;
import io.kvorum.simulation.node.Parts;
import io.kvorum.tck.Seeds;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

final class SingleFileSimulationTest {
    @TestFactory
    Stream<DynamicTest> aMemberSurvivesCrashes() {
        // Add a small segment size, so that a run crosses many segments.
        Map<String, String> settings = Map.of("record-bytes-max", "4194304");
        Parts parts = DefaultParts.raft().withWal(new SingleFilePlugin.Factory(), settings);
        return Seeds.tests(seed -> {
            assertThat(new SingleMemberRun(seed, parts)
                            .withRandomCrashes(Duration.ofSeconds(10))
                            .violations())
                    .as("violations with seed %d", seed)
                    .isEmpty();
        });
    }
}
