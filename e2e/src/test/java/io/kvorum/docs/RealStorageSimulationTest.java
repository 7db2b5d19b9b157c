package io.kvorum.docs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.simulation.ClusterRun;
import io.kvorum.simulation.DefaultParts;
import io.kvorum.simulation.SimulationSettings;
import io.kvorum.simulation.SingleMemberRun;
import io.kvorum.simulation.node.AtCrash;
import io.kvorum.spi.storage.StorageFactory;
import io.kvorum.storage.mapdb.MapDbPlugin;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The default storage, on real files, keeps the promises of a simulated cluster. */
@Tag("slow")
final class RealStorageSimulationTest {
    private static final StorageFactory MAPDB =
            new MapDbPlugin().storageFactories().get(0);

    @TempDir
    Path directory;

    @ParameterizedTest
    @EnumSource
    void clustersOnMapDbKeepTheirPromises(AtCrash atCrash) {
        SimulationSettings settings =
                SimulationSettings.of(3, DefaultParts.raft().withRealStorage(MAPDB, Map.of(), directory, atCrash));
        for (long seed = 1; seed <= 3; seed++) {
            ClusterRun.Result result = new ClusterRun(seed, settings).run();
            assertThat(result.violations()).as(result.trace()).isEmpty();
        }
        assertThat(directory).as("what is left of ended runs").isEmptyDirectory();
    }

    @Test
    void aSettingThatTheStorageDoesNotHaveIsRefused() {
        assertThatThrownBy(() -> new SingleMemberRun(
                                1,
                                DefaultParts.raft()
                                        .withRealStorage(MAPDB, Map.of("colour", "red"), directory, AtCrash.KILLED))
                        .withRandomCrashes(Duration.ofSeconds(1)))
                .hasMessage("the storage has no setting colour");
    }
}
