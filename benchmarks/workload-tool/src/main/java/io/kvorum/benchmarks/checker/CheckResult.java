package io.kvorum.benchmarks.checker;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** What a check has compared, what it could not compare and why, and the differences that it went on after. */
final class CheckResult {
    static final String OVERLAP = "calls whose result depends on their order among concurrent calls";

    private record First(Difference difference, long revision) {}

    long revisions;
    long responses;
    long logins;
    long events;

    /** Revisions that neither a recorded response nor the end of a lease accounts for. */
    long bypassed;

    /** Whether the check leaves out the end of the recording, because the recorded server reused a revision there. */
    boolean revisionWentBack;

    private final boolean keepGoing;
    private final Map<String, Long> skipped = new TreeMap<>();
    private final Map<String, First> firstByKind = new LinkedHashMap<>();
    private final Multiset<String> kinds = HashMultiset.create();

    CheckResult(boolean keepGoing) {
        this.keepGoing = keepGoing;
    }

    void skip(String reason) {
        skipped.merge(reason, 1L, Long::sum);
    }

    void add(Difference difference, long revision) throws Difference {
        if (!keepGoing) {
            throw difference;
        }
        firstByKind.putIfAbsent(difference.kind, new First(difference, revision));
        kinds.add(difference.kind);
    }

    int differences() {
        return kinds.size();
    }

    /** @param proxied false for a backup or an archive */
    void print(PrintWriter out, boolean proxied) {
        out.printf(Locale.ROOT, "Compared: %,d revisions, %,d responses, ", revisions, responses);
        out.printf(Locale.ROOT, "%,d watch events%n", events);
        if (proxied) {
            out.printf(Locale.ROOT, "Bypassed the proxy: %,d writes%n", bypassed);
        }
        skipped.forEach((reason, count) -> out.printf(Locale.ROOT, "Not compared: %,d %s%n", count, reason));
        firstByKind.forEach(
                (kind, first) -> out.println(kinds.count(kind) + " differences in " + kind + ", the first at revision "
                        + first.revision() + ":\n" + first.difference().getMessage()));
    }
}
