package io.kvorum.engine.divergence;

/**
 * Whether this member's data is known to differ from that of other members.
 *
 * @param description the difference and the remedy, for the operator; empty if there is no difference
 */
public record Divergence(Kind kind, String description) {
    public static final Divergence NONE = new Divergence(Kind.NONE, "");

    /** The result of the comparison. */
    public enum Kind {
        /** No member differs, or a majority agrees with this member. */
        NONE,
        /** A member differs, and no majority agrees with either. Both go on serving, but neither passes its state on. */
        UNDECIDED,
        /** A majority has other data. This member serves none until it restarts or installs a snapshot. */
        DIVERGED
    }

    public boolean isPresent() {
        return kind != Kind.NONE;
    }

    public boolean isDiverged() {
        return kind == Kind.DIVERGED;
    }
}
