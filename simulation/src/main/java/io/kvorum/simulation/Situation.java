package io.kvorum.simulation;

import io.kvorum.spi.Experimental;
import java.util.Arrays;
import java.util.List;

/**
 * A hard situation, in which consensus bugs show. A search that never reached one that applies is not conclusive.
 * Experimental until a third-party consensus plug-in uses it.
 */
@Experimental
public enum Situation {
    RIVAL_CANDIDATES("rival candidates"),
    CRASH_DURING_ELECTION("crashes during an election"),
    DEPOSED_LEADER("leaders that did not know of their successor"),
    LATE_MESSAGE("messages that arrived in a later term"),
    INHERITED_ENTRIES("leaders elected with uncommitted entries"),
    OVERWRITTEN_ENTRIES("overwritten entries");

    private final String description;

    Situation(String description) {
        this.description = description;
    }

    /** The name under which a {@link Coverage} counts it. */
    public String description() {
        return description;
    }

    /** The name under which a {@link Coverage} counts the runs in which it could have occurred. */
    String applicableRuns() {
        return "runs that could have " + description;
    }

    /** The situations that could have occurred in these runs, but never did. */
    public static List<Situation> missedBy(Coverage coverage) {
        return Arrays.stream(values())
                .filter(situation ->
                        coverage.of(situation.applicableRuns()) > 0 && coverage.of(situation.description) == 0)
                .toList();
    }
}
