package io.kvorum.examples.sqlite;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.simulation.DefaultParts;
import io.kvorum.simulation.SingleMemberRun;
import io.kvorum.simulation.node.AtCrash;
import io.kvorum.simulation.node.Parts;
import io.kvorum.tck.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
final class SqliteSimulationTest {
    @TestFactory
    Stream<DynamicTest> aMemberSurvivesCrashes(@TempDir Path directory) {
        return Seeds.tests(seed -> {
            Parts parts = DefaultParts.raft()
                    .withRealStorage(
                            new SqlitePlugin.Factory(), Map.of(), directory.resolve("seed-" + seed), AtCrash.KILLED);
            assertThat(new SingleMemberRun(seed, parts)
                            .withRandomCrashes(Duration.ofSeconds(10))
                            .violations())
                    .as("violations with seed %d", seed)
                    .isEmpty();
        });
    }
}
