package io.kvorum.docs.examples;

// region page
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.tck.Seeds;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

final class WholeFileSimulationTest {
    @TestFactory
    Stream<DynamicTest> aMemberSurvivesCrashes(@TempDir Path directory) {
        return Seeds.tests(seed -> {
            assertThat(WholeFileInSimulation.run(seed, directory.resolve("seed-" + seed))
                            .violations())
                    .as("violations with seed %d", seed)
                    .isEmpty();
        });
    }
}
// endregion
