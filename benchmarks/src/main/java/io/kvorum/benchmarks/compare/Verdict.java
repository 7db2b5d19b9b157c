package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.result.Comparison;
import java.util.List;
import java.util.Locale;
import java.util.OptionalDouble;

/** Holds the first server's figures against the goals. */
record Verdict(List<Goal> goals) {
    /** The name that {@code compare --grpc-direct} gives its second Kvorum. Goals are not relative to that one. */
    private static final String DIRECT = "kvorum-direct";

    Verdict {
        goals = List.copyOf(goals);
    }

    /** A table in Markdown with the goals whose workloads were measured; empty if there are none. */
    String of(Comparison comparison) {
        StringBuilder lines = new StringBuilder();
        for (Goal goal : goals) {
            if (goal.bound().relative()) {
                for (String other : comparison.servers()) {
                    if (!other.equals(SteadyRounds.EMPTY_CALL) && !other.equals(DIRECT)) {
                        line(lines, goal, " × " + other, comparison.ratio(goal.workload(), other, goal.figure()));
                    }
                }
            } else {
                String first = comparison.servers().get(0);
                line(lines, goal, "", comparison.figure(goal.workload(), first, goal.figure()));
            }
        }
        return lines.isEmpty()
                ? ""
                : "\n| workload | figure | measured | goal | verdict |\n|---|---|---|---|---|\n" + lines;
    }

    private static void line(StringBuilder lines, Goal goal, String unit, OptionalDouble measured) {
        if (measured.isPresent()) {
            lines.append(String.format(
                    Locale.ROOT,
                    "| %s | %s | %,.2f%s | %s | %s |%n",
                    goal.workload(),
                    goal.figure().title(),
                    measured.getAsDouble(),
                    unit,
                    goal.wanted(),
                    goal.bound().isMetBy(measured.getAsDouble()) ? "met" : "missed"));
        }
    }
}
