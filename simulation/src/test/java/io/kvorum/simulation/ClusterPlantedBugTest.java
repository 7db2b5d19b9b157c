package io.kvorum.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The simulation bites: each member that breaks one promise is found within a stated number of seeds. */
@Tag("slow")
class ClusterPlantedBugTest {
    @ParameterizedTest
    @MethodSource("bugs")
    @Tag("deep")
    void aPlantedBugIsFound(PlantedBugs.Bug bug) {
        assertThat(seedsNeeded(bug)).as("seeds until it was found").isLessThanOrEqualTo(bug.seeds());
    }

    @Test
    @Tag("deep")
    void correctMembersSurviveContestedElections() {
        SimulationSettings settings = SimulationSettings.of(3, PlantedBugs.withContestedElections());
        for (int seed = 1; seed <= 20; seed++) {
            assertThat(new ClusterRun(seed, settings).run().violations())
                    .as("seed %d", seed)
                    .isEmpty();
        }
    }

    static List<PlantedBugs.Bug> bugs() {
        return PlantedBugs.all();
    }

    /** How many seeds, from 1 on, until it is found; one more than allowed if it is not. */
    static int seedsNeeded(PlantedBugs.Bug bug) {
        for (int seed = 1; seed <= bug.seeds(); seed++) {
            if (!bug.run(seed).run().violations().isEmpty()) {
                return seed;
            }
        }
        return bug.seeds() + 1;
    }
}
