package io.kvorum.docs.examples;

// region page
import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.simulation.DefaultParts;
import io.kvorum.simulation.SingleMemberRun;
import io.kvorum.simulation.node.AtCrash;
import io.kvorum.simulation.node.Parts;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SingleFileSimulationTest {
    @Test
    void aMemberSurvivesCrashes(@TempDir Path directory) {
        Parts parts =
                DefaultParts.raft().withRealWal(new SingleFilePlugin.Factory(), Map.of(), directory, AtCrash.KILLED);
        for (long seed = 1; seed <= Long.getLong("seeds", 3); seed++) {
            assertThat(new SingleMemberRun(seed, parts)
                            .withRandomCrashes(Duration.ofSeconds(10))
                            .violations())
                    .as("violations with seed %d", seed)
                    .isEmpty();
        }
    }
}
// endregion
