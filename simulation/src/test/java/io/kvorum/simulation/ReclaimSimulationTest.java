package io.kvorum.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.engine.config.Limits;
import io.kvorum.simulation.node.SimulatedNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks both sides of {@code --auto-reclaim}:
 *
 * <ol>
 *   <li>No write is refused while the live data and the retained history fit in 70 % of the limit. Otherwise writes resume by themselves,
 *       also if the member that raised the alarm is dead or lacks the flag.
 *   <li>No history is removed while a quarter of the limit, and six seconds of writes, are free; none within the retention; and none
 *       by a compaction that cannot free anything.
 * </ol>
 */
@Tag("slow")
final class ReclaimSimulationTest {
    private static final long BASE_SEED = Long.getLong("kvorum.reclaim.seed", 1);
    private static final int SEEDS = Integer.getInteger("kvorum.reclaim.seeds", 30);

    @Test
    void drawnScenariosKeepBothRules() {
        List<String> violations = new ArrayList<>();
        int saved = 0;
        int untouched = 0;
        int overloaded = 0;
        for (long seed = BASE_SEED; seed < BASE_SEED + SEEDS; seed++) {
            ReclaimScenario scenario = ReclaimScenario.draw(seed);
            ReclaimRun run = new ReclaimRun(seed, scenario).run();
            if (!run.violations.isEmpty()) {
                violations.add("seed " + seed + ": " + run.violations + " in " + scenario + "\n");
            }
            saved += run.mustAcceptAll() && scenario.rate() >= 0.1 ? 1 : 0;
            untouched += run.compactions == 0 ? 1 : 0;
            overloaded += run.refusals > 0 ? 1 : 0;
        }

        assertThat(violations).isEmpty();
        assertThat(saved).as("runs whose history would have filled the limit").isGreaterThanOrEqualTo(SEEDS / 15);
        assertThat(untouched).as("runs without a compaction").isGreaterThanOrEqualTo(SEEDS / 15);
        assertThat(overloaded).as("runs whose retained history did not fit").isGreaterThanOrEqualTo(SEEDS / 30);
    }

    /** The disks have so little room that the members compact all the time. */
    @Test
    void reclaimingUnderAllFaultsViolatesNoInvariant() {
        List<SimulatedNode> members = new ArrayList<>();
        long compactions = 0;
        for (long seed = BASE_SEED; seed < BASE_SEED + SEEDS / 5; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            ClusterRun.Result result = new ClusterRun(seed, SimulationSettings.of(3, DefaultParts.raft()))
                    .withEachMember(node -> {
                        Optional<Duration> retention = Optional.of(Duration.ofMillis(random.nextInt(2_000)));
                        node.setSpace(Limits.NO_QUOTA, Long.MAX_VALUE, retention.filter(any -> random.nextInt(4) > 0));
                        node.setStorageFreeBytes((64 << 20) + (32 << 10));
                        members.add(node);
                    })
                    .run();
            assertThat(result.violations())
                    .as("seed %d:%n%s", seed, result.trace())
                    .isEmpty();
            compactions += members.stream()
                    .filter(node -> node.lives() > 0)
                    .mapToLong(node -> node.runtime().metrics().count("kvorum_auto_reclaim_compactions_total"))
                    .sum();
            members.clear();
        }

        assertThat(compactions).isGreaterThanOrEqualTo(SEEDS / 5);
    }
}
