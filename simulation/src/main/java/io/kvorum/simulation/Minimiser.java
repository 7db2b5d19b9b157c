package io.kvorum.simulation;

import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** Drops faults from a plan as long as the run still has the same kind of violation, larger pieces first. */
final class Minimiser {
    /** The fields of records, and words with digits: members, keys, revisions and times change when a fault is dropped. */
    private static final Pattern DETAILS = Pattern.compile("\\[[^\\[\\]]*]|[^\\s\\[\\]]*\\d[^\\s\\[\\]]*");

    private final Function<FaultPlan, List<String>> violationsOf;
    private final int runsMax;
    private int runs;

    /** @param runsMax so many runs it may cost */
    Minimiser(long seed, SimulationSettings settings, int runsMax) {
        this(plan -> new ClusterRun(seed, settings, plan).run().violations(), runsMax);
    }

    Minimiser(Function<FaultPlan, List<String>> violationsOf, int runsMax) {
        this.violationsOf = violationsOf;
        this.runsMax = runsMax;
    }

    /** The smallest plan found whose first violation is of the same kind as this one, the first of {@code failing}. */
    FaultPlan minimise(FaultPlan failing, String violation) {
        FaultPlan smallest = failing;
        for (int piece = Math.max(1, failing.events().size() / 2); piece > 0; piece /= 2) {
            int from = 0;
            while (from < smallest.events().size() && runs < runsMax) {
                FaultPlan candidate = smallest.without(
                        from, Math.min(from + piece, smallest.events().size()));
                if (reproduces(candidate, violation)) {
                    smallest = candidate;
                } else {
                    from += piece;
                }
            }
        }
        return smallest;
    }

    private boolean reproduces(FaultPlan plan, String violation) {
        runs++;
        List<String> found = violationsOf.apply(plan);
        return !found.isEmpty() && kindOf(found.get(0)).equals(kindOf(violation));
    }

    private static String kindOf(String violation) {
        String shorter = DETAILS.matcher(violation).replaceAll("");
        return shorter.equals(violation) ? violation : kindOf(shorter);
    }
}
