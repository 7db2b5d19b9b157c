package io.kvorum.docs.examples;

// region page
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class WholeFileSimulationTest {
    @Test
    void aMemberSurvivesCrashes(@TempDir Path directory) {
        for (long seed = 1; seed <= Long.getLong("seeds", 3); seed++) {
            assertThat(WholeFileInSimulation.run(seed, directory.resolve("seed-" + seed))
                            .violations())
                    .as("violations with seed %d", seed)
                    .isEmpty();
        }
    }
}
// endregion
