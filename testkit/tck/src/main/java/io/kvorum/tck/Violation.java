package io.kvorum.tck;

import io.kvorum.spi.Experimental;

/**
 * A failure that states its facts first, and then the rule that they violate, if they decide it. It gives no advice.
 * Experimental until a third-party plug-in's tests use it.
 */
@Experimental
public final class Violation extends AssertionError {
    /** Stands for the rule if the facts fit several. */
    public static final String NO_RULE = "none";

    private static final long serialVersionUID = 1L;

    private final String facts;
    final String rule;

    /** @param rule such as {@code WAL-2}, or {@link #NO_RULE} */
    public Violation(String facts, String rule) {
        super(facts + "\n"
                + (rule.equals(NO_RULE)
                        ? "These facts do not decide which rule is violated."
                        : BrokenRule.quote(rule)));
        this.facts = facts;
        this.rule = rule;
    }

    /** The message without the rule. */
    public String facts() {
        return facts;
    }

    /** Adds facts to any failure, which keeps its rule if it is a violation. */
    public static Violation of(Throwable failure, String moreFacts) {
        Violation extended = failure instanceof Violation violation
                ? new Violation(violation.facts + moreFacts, violation.rule)
                : new Violation(
                        (failure instanceof AssertionError ? failure.getMessage() : failure) + moreFacts, NO_RULE);
        extended.initCause(failure);
        return extended;
    }
}
