package io.kvorum.tck.search;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Reduces a failing scenario to the steps that its failure needs. Any failure counts, not only one of the same rule: if a scan fails
 * without the crash before it, recovery was not at fault.
 */
final class Shrinker<S extends Step<S>> {
    /** A count and not a time, so that a slow machine blames the same rule. */
    private static final int COST_MAX = 240;

    private static final int KILL_TRIAL_COST = 8;
    /** A kill hits a short window only sometimes. */
    private static final int KILL_ATTEMPTS = 8;

    private final Function<Scenario<S>, Optional<Finding>> trial;
    private Scenario<S> scenario;
    private Finding finding;
    private int cost;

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
            accept(new Scenario<>(List.copyOf(scenario.steps().subList(0, n)), true, Scenario.Mode.FORKED));
        }
        replaceComplexSteps();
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

    /** An operation may only have included a simpler one that is at fault, as a defragmentation may include a flush. */
    private void replaceComplexSteps() {
        List<S> basic = scenario.steps().stream()
                .map(step -> step.simpler().stream()
                        .filter(simpler -> simpler.getClass() != step.getClass())
                        .findFirst()
                        .orElse(step))
                .toList();
        for (int left = scenario.kills() ? KILL_ATTEMPTS : 1; left > 0 && !basic.equals(scenario.steps()); left--) {
            accept(basic);
        }
    }

    /** Whether the scenario fails every time with slices, and never without them. A race would do neither. */
    boolean needsSlices() {
        Scenario<S> whole = new Scenario<>(scenario.steps(), false, scenario.mode());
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
        cost += candidate.kills() ? KILL_TRIAL_COST : 1;
        if (found.isPresent()) {
            scenario = candidate;
            finding = found.get();
        }
        return found.isPresent();
    }

    /** Each repetition of a hang would take a minute. */
    private boolean mayContinue() {
        return !finding.hung() && cost < COST_MAX;
    }
}
