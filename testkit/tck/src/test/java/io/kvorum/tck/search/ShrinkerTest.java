package io.kvorum.tck.search;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class ShrinkerTest {
    private sealed interface Action extends Step<Action> {}

    private record Write() implements Action {}

    private record Flush() implements Action {}

    private record Defragment() implements Action {
        @Override
        public List<Action> simpler() {
            return List.of(new Flush());
        }
    }

    private int kills;

    @Test
    void aKillThatSeldomHitsIsBlamedOnTheSimplerStep() {
        List<Action> steps = List.of(new Write(), new Write(), new Defragment(), new Write(), new Defragment());
        Shrinker<Action> shrinker = new Shrinker<>(
                this::everySixthKillTearsAFlush, new Scenario<>(steps, true, Scenario.Mode.KILLED), finding("STO-10"));

        shrinker.shrink();

        assertThat(shrinker.finding().rule()).isEqualTo("STO-1");
        assertThat(shrinker.scenario().steps()).doesNotContain(new Defragment());
    }

    private Optional<Finding> everySixthKillTearsAFlush(Scenario<Action> scenario) {
        if (!scenario.kills()
                || ++kills % 6 != 0
                || Collections.disjoint(scenario.steps(), List.of(new Flush(), new Defragment()))) {
            return Optional.empty();
        }
        return Optional.of(finding(scenario.steps().contains(new Defragment()) ? "STO-10" : "STO-1"));
    }

    private static Finding finding(String rule) {
        return new Finding(rule, "half a batch", "", false);
    }
}
