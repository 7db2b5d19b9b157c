package io.kvorum.docs.examples;

// region page
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.simulation.DefaultParts;
import io.kvorum.simulation.SingleMemberRun;
import io.kvorum.simulation.node.Parts;
import io.kvorum.tck.Seeds;
import java.time.Duration;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

final class SingleFileSimulationTest {
    @TestFactory
    Stream<DynamicTest> aMemberSurvivesCrashes() {
        Parts parts = DefaultParts.raft().withWal(disk -> new SingleFilePlugin.Factory());
        return Seeds.tests(seed -> {
            assertThat(new SingleMemberRun(seed, parts)
                            .withRandomCrashes(Duration.ofSeconds(10))
                            .violations())
                    .as("violations with seed %d", seed)
                    .isEmpty();
        });
    }
}
// endregion
