package io.kvorum.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.engine.YieldRun.Result;
import io.kvorum.engine.YieldRun.Tick;
import io.kvorum.engine.YieldRun.Variant;
import io.kvorum.engine.YieldScenario.Action;
import io.kvorum.engine.YieldScenario.Client;
import io.kvorum.engine.YieldScenario.Disk;
import io.kvorum.engine.YieldScenario.Limit;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Checks both sides of the rule for slow clients, by running each scenario in every {@link Variant}:
 *
 * <ol>
 *   <li>No write is rejected that is accepted without the client.
 *   <li>A client that finishes with room to spare if it never yields is not cancelled. Without writers, {@link #idleMargin} is enough.
 * </ol>
 *
 * <p>The constants below are the margin between the two, in which either outcome is right.
 */
@Tag("slow")
final class YieldingTest {
    private static final long BASE_SEED = Long.getLong("kvorum.yield.seed", 1);
    private static final long SEEDS = Long.getLong("kvorum.yield.seeds", 40);

    /** Room to spare is more than the {@link #margin}, plus what was used in this time. It is also a client's grace period. */
    private static final int WARNING_TICKS = ticks(Duration.ofSeconds(5));

    /** The time to notice writers and to release the space. A burst that uses up the room sooner may be rejected for that long. */
    private static final int REACTION_TICKS = ticks(Duration.ofSeconds(1));

    /** As a fraction of the limit: 32 MiB of the disk, and 1/32 of the others. */
    private static double margin(YieldScenario scenario) {
        if (scenario.limit() != Limit.DISK) {
            return 1.0 / 32;
        }
        return scenario.isOn(Disk.SMALL) ? 32.0 / 48 : 32.0 / 384;
    }

    /** The room for the first writes after a pause: the margin, except for the quota, which has an allowance. */
    private static double idleMargin(YieldScenario scenario) {
        return scenario.limit() == Limit.QUOTA ? 0 : margin(scenario);
    }

    private record Runs(YieldScenario scenario, Result shipped, Result alone, Result neverYielding) {
        Runs(YieldScenario scenario) {
            this(
                    scenario,
                    YieldRun.of(scenario, Variant.AS_SHIPPED),
                    YieldRun.of(scenario, Variant.WITHOUT_CLIENT),
                    YieldRun.of(scenario, Variant.NEVER_YIELDING));
        }

        Optional<String> violation() {
            for (int tick = firstJudgedTick(); tick < alone.ticks().size() && hasRoomAlone(tick); tick++) {
                if (shipped.ticks().get(tick).harmed()) {
                    return Optional.of("the client harmed the writers at tick " + tick + " of " + scenario);
                }
            }
            return mustFinish() && !shipped.clientFinished()
                    ? Optional.of("the client was cancelled with room to spare in " + scenario)
                    : Optional.empty();
        }

        /** The quota has no margin for the writers, because held history does not count against it. */
        private int firstJudgedTick() {
            int first = ticks(scenario.idle());
            if (scenario.limit() == Limit.QUOTA) {
                return first;
            }
            if (neverYielding.ticks().get(first - 1).room() <= margin(scenario)) {
                first = Math.max(first, WARNING_TICKS + REACTION_TICKS);
            }
            boolean sudden = neverYielding
                            .ticks()
                            .get(ticks(scenario.idle()) + REACTION_TICKS)
                            .room()
                    <= 0;
            return sudden ? Math.max(first, ticks(scenario.idle()) + 2 * REACTION_TICKS) : first;
        }

        /** The runs stop being comparable once the writers come near the limit by themselves. */
        private boolean hasRoomAlone(int tick) {
            return alone.ticks().subList(ticks(scenario.idle()), tick + 1).stream()
                    .allMatch(one -> !one.harmed() && one.room() > margin(scenario));
        }

        boolean mustFinish() {
            List<Tick> ticks = neverYielding.ticks();
            for (int tick = 0; tick < ticks.size(); tick++) {
                double room = ticks.get(tick).room();
                double before = ticks.subList(Math.max(0, tick - WARNING_TICKS), tick + 1).stream()
                        .mapToDouble(Tick::room)
                        .reduce(tick < WARNING_TICKS ? neverYielding.roomBefore() : room, Math::max);
                boolean idle = scenario.writing() == 0 || tick < ticks(scenario.idle());
                if (room <= (idle ? idleMargin(scenario) : margin(scenario) + (before - room))) {
                    return false;
                }
            }
            return neverYielding.clientFinished();
        }

        /** Whether the writers have room only if the client yields. */
        boolean mustYield() {
            int last = alone.ticks().size() - 1;
            return scenario.writing() > 0
                    && hasRoomAlone(last)
                    && neverYielding.ticks().subList(firstJudgedTick(), last).stream()
                            .anyMatch(one -> one.room() < 0);
        }
    }

    @Test
    void drawnScenariosKeepBothRules() {
        List<String> violations = new ArrayList<>();
        int mustFinish = 0;
        int mustYield = 0;
        for (long seed = BASE_SEED; seed < BASE_SEED + SEEDS; seed++) {
            Runs runs = new Runs(YieldScenario.draw(seed));
            String prefix = "seed " + seed + ": ";
            runs.violation().ifPresent(violation -> violations.add(prefix + violation));
            mustFinish += runs.mustFinish() ? 1 : 0;
            mustYield += runs.mustYield() ? 1 : 0;
        }

        assertThat(violations).isEmpty();
        assertThat(mustFinish).as("scenarios in which the client must finish").isGreaterThanOrEqualTo((int) SEEDS / 20);
        assertThat(mustYield).as("scenarios in which the client must yield").isGreaterThanOrEqualTo((int) SEEDS / 20);
    }

    @ParameterizedTest
    @CsvSource({
        "DISK, 0.6, DOWNLOAD, 0.01, COMPACT, 0",
        "DISK, 0.6, EXPORTER, 0.01, DELETE_AND_COMPACT, 0",
        "DISK, 0.6, DOWNLOAD, 0, COMPACT_AND_DEFRAGMENT, 0",
        "MEMORY, 0.8, DOWNLOAD, 0.01, COMPACT, 0",
        "DISK, 0.6, DOWNLOAD, 0.01, COMPACT, 0.005",
        "QUOTA, 0.3, WATCHER, 0.04, COMPACT, 0.02",
    })
    void aClientWithRoomToSpareFinishes(
            Limit limit, double full, Client client, double reading, Action action, double writing) {
        Runs runs = new Runs(new YieldScenario(
                limit, full, client, reading, action, writing, Duration.ofSeconds(1), true, Disk.LARGE));

        assertThat(runs.mustFinish()).isTrue();
        assertThat(runs.violation()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "QUOTA, 0.5, WATCHER, 0.04, NONE, 0.25, 1",
        "QUOTA, 1.0, WATCHER, 0.04, COMPACT, 0.25, 8",
        "MEMORY, 0.8, WATCHER, 0.04, COMPACT, 0.1, 8",
        "MEMORY, 1.0, WATCHER, 0.04, COMPACT, 0.03, 1",
        "DISK, 0.5, DOWNLOAD, 0, NONE, 0.1, 1",
        "DISK, 0.9, DOWNLOAD, 0, COMPACT, 0.01, 1",
        "DISK, 0.7, EXPORTER, 0, COMPACT, 0.25, 8",
    })
    void aClientYieldsBeforeItHarmsTheWriters(
            Limit limit, double full, Client client, double reading, Action action, double writing, int idleSeconds) {
        Runs runs = new Runs(new YieldScenario(
                limit, full, client, reading, action, writing, Duration.ofSeconds(idleSeconds), true, Disk.LARGE));

        assertThat(runs.mustYield()).isTrue();
        assertThat(runs.violation()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"SMALL, 0.3, WATCHER", "SMALL, 0.25, DOWNLOAD", "SHARED, 0.7, WATCHER", "SHARED, 0.6, EXPORTER"})
    void withoutWritersAClientFinishesOnASmallOrSharedDisk(Disk disk, double full, Client client) {
        Runs runs = new Runs(new YieldScenario(
                Limit.DISK, full, client, 0.04, Action.COMPACT, 0, Duration.ofSeconds(1), true, disk));

        assertThat(runs.mustFinish()).isTrue();
        assertThat(runs.violation()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({"SMALL, 0.2, NONE", "SHARED, 0.5, COMPACT"})
    void aStalledDownloadYieldsToWritersOnASmallOrSharedDisk(Disk disk, double full, Action action) {
        Runs runs = new Runs(new YieldScenario(
                Limit.DISK, full, Client.DOWNLOAD, 0, action, 0.1, Duration.ofSeconds(4), true, disk));

        assertThat(runs.shipped().ticks()).noneMatch(Tick::harmed);
        assertThat(runs.shipped().clientFinished()).isFalse();
    }

    private static int ticks(Duration time) {
        return (int) time.dividedBy(YieldRun.TICK);
    }
}
