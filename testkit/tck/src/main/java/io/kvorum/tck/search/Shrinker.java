package io.kvorum.tck.search;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reduces a failing scenario to the steps that its failure needs. Any failure counts, not only one of the same rule: if a scan fails
 * without the crash before it, recovery was not at fault.
 */
final class Shrinker<S extends Step<S>> {
    private static final Duration TIME_MAX = Duration.ofSeconds(10);
    /** Usually enough to blame the right rule, so the time limit does not apply before. Trials with kills are too slow for that. */
    private static final int TRIALS_MIN = 80;

    private final Function<Scenario<S>, Optional<Finding>> trial;
    private final long deadline = System.nanoTime() + TIME_MAX.toNanos();
    private Scenario<S> scenario;
    private Finding finding;
    private int trials;

    Shrinker(Function<Scenario<S>, Optional<Finding>> trial, Scenario<S> scenario, Finding finding) {
        this.trial = trial;
        this.scenario = scenario;
        this.finding = finding;
    }

    Scenario<S> scenario() {
        return scenario;
    }

    Finding finding() {
        return finding;
    }

    void shrink() {
        // A kill may only have shown wrong rows that a later step overwrites, so each prefix is tried without kills.
        for (int n = 1; scenario.kills() && n <= scenario.steps().size(); n++) {
            accept(new Scenario<>(List.copyOf(scenario.steps().subList(0, n)), true, false));
        }
        simplify(0); // the first step is the largest, so this makes all other trials cheaper
        Scenario<S> before;
        do {
            before = scenario;
            // Whole kinds go first, because the remaining kinds decide which rule is blamed.
            for (Class<?> kind :
                    scenario.steps().stream().map(Object::getClass).distinct().toList()) {
                accept(scenario.steps().stream()
                        .filter(step -> !kind.isInstance(step))
                        .toList());
            }
            for (int length = scenario.steps().size() / 2; length > 1; length /= 2) {
                removeRuns(length);
            }
            removeRuns(1);
            for (int i = 0; i < scenario.steps().size(); i++) {
                simplify(i);
            }
        } while (!scenario.equals(before));
    }

    /** Whether the scenario fails every time with slices, and never without them. A race would do neither. */
    boolean needsSlices() {
        Scenario<S> whole = new Scenario<>(scenario.steps(), false, false);
        boolean needed = !scenario.kills() && !finding.hung();
        for (int i = 0; i < 5 && needed; i++) {
            needed = trial.apply(whole).isEmpty() && trial.apply(scenario).isPresent();
        }
        return needed;
    }

    private void removeRuns(int length) {
        for (int end = scenario.steps().size(); end >= length; end -= length) {
            List<S> steps = new ArrayList<>(scenario.steps());
            steps.subList(end - length, end).clear();
            accept(steps);
        }
    }

    private void simplify(int index) {
        for (S simpler : scenario.steps().get(index).simpler()) {
            List<S> steps = new ArrayList<>(scenario.steps());
            steps.set(index, simpler);
            if (accept(steps)) {
                simplify(index);
                return;
            }
        }
    }

    private boolean accept(List<S> steps) {
        return accept(scenario.with(steps));
    }

    private boolean accept(Scenario<S> candidate) {
        Optional<Finding> found = mayContinue() ? trial.apply(candidate) : Optional.empty();
        if (found.isPresent()) {
            scenario = candidate;
            finding = found.get();
        }
        return found.isPresent();
    }

    /** Each repetition of a hang would take a minute. */
    private boolean mayContinue() {
        return !finding.hung() && ((!scenario.kills() && trials++ < TRIALS_MIN) || System.nanoTime() - deadline < 0);
    }
}
