package io.kvorum.benchmarks.checker;

import java.io.PrintWriter;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Counts what a check has compared, and what it could not compare, by reason. */
final class Tally {
    static final String OVERLAP = "calls whose result depends on their order among concurrent calls";

    long revisions;
    long responses;
    long events;

    /** Whether the check leaves out the end of the recording, because the recorded server reused a revision there. */
    boolean revisionWentBack;

    private final Map<String, Long> skipped = new TreeMap<>();

    void skip(String reason) {
        skipped.merge(reason, 1L, Long::sum);
    }

    void print(PrintWriter out) {
        out.printf(
                Locale.ROOT,
                "Compared: %,d revisions, %,d responses, %,d watch events%n",
                revisions,
                responses,
                events);
        skipped.forEach((reason, count) -> out.printf(Locale.ROOT, "Not compared: %,d %s%n", count, reason));
    }
}
