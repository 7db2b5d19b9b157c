package io.kvorum.simulation.invariant;

import java.util.regex.Pattern;

/**
 * An event after which some documented guarantees no longer apply. Each constant lists the violations that its event
 * can cause. Other violations still fail a run.
 */
public enum Limit {
    /** Such a vote can elect a second leader, or one that lacks committed entries and rejects its followers' acknowledgements of them. */
    VOTE_AFTER_ROLLBACK(
            "a vote after an undetected rollback",
            "election safety|member \\S+ (voted for|rejected a message)|leader completeness|log matching|state-machine safety|stale read"),

    /** The corrupt members can outvote the intact ones in a hash check, or tie with them, so that no member is replaced. */
    SPREAD_CORRUPTION(
            "a snapshot that spread silent corruption",
            "false alarm|states differ|history hashes differ|healing: .* (the alarms are|half of the voters are corrupt)");

    private final String description;
    private final Pattern violations;

    Limit(String description, String violations) {
        this.description = description;
        this.violations = Pattern.compile(violations);
    }

    public String description() {
        return description;
    }

    public boolean explains(String violation) {
        return violations.matcher(violation).lookingAt();
    }
}
