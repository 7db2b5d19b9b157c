package io.kvorum.simulation.fuzz;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Removes the steps of a failed run that its violation does not need, larger pieces first. */
final class Shrinker {
    private static final int REPLAYS_MAX = 5_000;

    /** Candidates get less time to recover, which makes them quick to try. */
    private static final int RECOVERY_TIMEOUTS = 15;

    private final Setup setup;
    private final int recoveryTimeouts;
    private final Optional<String> rule;
    private List<Step> smallest;
    private int replaysLeft = REPLAYS_MAX;

    private Shrinker(Setup setup, Run failed) {
        this.setup = setup;
        this.recoveryTimeouts = failed.failedToRecover() ? RECOVERY_TIMEOUTS : 0;
        this.rule = failed.violation().map(Violation::rule);
        this.smallest = failed.steps();
    }

    static List<Step> shrink(Setup setup, Run failed) {
        Shrinker shrinker = new Shrinker(setup, failed);
        int before;
        do {
            before = shrinker.smallest.size();
            for (int piece = Math.max(1, before / 2); piece > 0; piece = piece > 4 ? piece / 2 : piece - 1) {
                shrinker.removePieces(piece);
            }
            shrinker.simplifySteps();
        } while (shrinker.smallest.size() < before);
        return shrinker.smallest;
    }

    private void removePieces(int piece) {
        // From the end, because later steps depend on earlier ones.
        for (int end = smallest.size(); end > 0; end = Math.min(end - (piece > 4 ? piece : 1), smallest.size())) {
            List<Step> candidate = new ArrayList<>(smallest);
            candidate.subList(Math.max(0, end - piece), end).clear();
            tryOut(candidate);
        }
    }

    private void simplifySteps() {
        for (int i = 0; i < smallest.size(); i++) {
            Step step = smallest.get(i);
            Step simpler = step.with(step.kind() == Step.Kind.PROPOSE ? 1 : step.argument(), false);
            if (!simpler.equals(step)) {
                List<Step> candidate = new ArrayList<>(smallest);
                candidate.set(i, simpler);
                tryOut(candidate);
            }
        }
    }

    private void tryOut(List<Step> candidate) {
        if (replaysLeft-- > 0) {
            Run run = Run.replay(setup, candidate, recoveryTimeouts, packet -> {});
            if (run.violation().map(Violation::rule).equals(rule)) {
                smallest = run.steps();
            }
        }
    }
}
