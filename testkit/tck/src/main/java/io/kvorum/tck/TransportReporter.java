package io.kvorum.tck;

import io.kvorum.spi.Experimental;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.opentest4j.TestAbortedException;

/**
 * Owns the seed and the relays of one test of a transport, and reports its outcome. A failure shows what happened and what the relays did.
 * It then quotes the rule of a {@link #violation}, or else the test's rule if it has only one. A skipped test prints its reason, because
 * build tools show only their number. Experimental until a third-party plug-in's tests use it.
 */
@Experimental
public final class TransportReporter implements TestExecutionExceptionHandler, AfterEachCallback {
    private final long seed = Long.getLong("kvorum.network.seed", 1);
    private final Random random = new Random(seed);
    private final List<Relay> relays = new ArrayList<>();

    /** A failure whose facts show that this rule, such as {@code PEER-2}, is broken. The rule is empty if they leave the cause open. */
    public static AssertionError violation(String rule, String facts) {
        return new Violation(facts, rule.isEmpty() ? Violation.NO_RULE : rule);
    }

    /** The source of the test's random choices. */
    public Random random() {
        return random;
    }

    /** Starts a relay that lasts until the test ends. */
    public Relay relay(String url) {
        relays.add(new Relay(url, random.nextLong()));
        return relays.get(relays.size() - 1);
    }

    /** How often the event has happened in all relays. */
    public int count(Relay.Event event) {
        return relays.stream().mapToInt(relay -> relay.count(event)).sum();
    }

    @Override
    public void handleTestExecutionException(ExtensionContext context, Throwable failure) throws Throwable {
        String test = context.getRequiredTestMethod().getName();
        String rule = test.matches("[a-z]+_[a-z]+\\d+_[^_]+")
                ? test.replaceFirst("[a-z]+_([a-z]+)(\\d+)_.*", "$1-$2").toUpperCase(Locale.ROOT)
                : "";
        if (failure instanceof TestAbortedException) {
            String reason = String.valueOf(failure.getMessage()).replaceFirst("^Assumption failed: ", "");
            System.out.println("skipped " + (rule.isEmpty() ? test : rule + " (" + test + ")") + ": " + reason);
            throw failure;
        }
        String facts = failure instanceof AssertionError
                ? String.valueOf(failure.getMessage()).strip()
                : failure.toString();
        if (failure instanceof Violation violation) {
            rule = violation.rule.equals(Violation.NO_RULE) ? "" : violation.rule;
            facts = violation.facts().strip();
        }
        AssertionError explained = new AssertionError(
                facts
                        + (relays.isEmpty() ? "" : "\nWith -Dkvorum.network.seed=" + seed + ": " + relays)
                        + (rule.isEmpty() ? "" : "\n" + BrokenRule.line(rule)),
                failure);
        explained.setStackTrace(failure.getStackTrace());
        throw explained;
    }

    @Override
    public void afterEach(ExtensionContext context) {
        relays.forEach(Relay::close);
    }
}
