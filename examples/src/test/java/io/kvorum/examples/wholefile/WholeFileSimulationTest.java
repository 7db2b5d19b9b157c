package io.kvorum.examples.wholefile;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.tck.Seeds;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

final class WholeFileSimulationTest {
    @TestFactory
    Stream<DynamicTest> aMemberSurvivesCrashes() {
        return Seeds.tests(seed -> {
            assertThat(WholeFileInSimulation.run(seed).violations())
                    .as("violations with seed %d", seed)
                    .isEmpty();
        });
    }
}
