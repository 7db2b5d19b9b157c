package io.kvorum.benchmarks.compare;

import io.kvorum.benchmarks.result.Comparison;
import io.kvorum.benchmarks.result.Table;
import java.util.List;
import java.util.OptionalDouble;

/** Holds the first server's figures against the goals. */
record Verdict(List<Goal> goals) {
    /** The name that {@code compare --grpc-direct} gives its second Kvorum. Goals are not relative to that one. */
    private static final String DIRECT = "kvorum-direct";

    /** A table in Markdown with the goals whose workloads were measured; empty if there are none. */
    String of(Comparison comparison) {
        Table lines = Table.of("", "workload", "figure", "measured", "goal", "verdict");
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
        return lines.rows().isEmpty() ? "" : "\n" + lines.markdown();
    }

    private static void line(Table lines, Goal goal, String unit, OptionalDouble measured) {
        measured.ifPresent(value -> lines.add(
                goal.workload(),
                goal.figure().title(),
                Table.number(value, 2) + unit,
                goal.wanted(),
                goal.bound().isMetBy(value) ? "met" : "missed"));
    }
}
