package io.kvorum.tck.client;

import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** Prints the rule and the reason of each skipped test, because build tools show only their number. */
final class SkippedRules implements TestWatcher {
    @Override
    public void testAborted(ExtensionContext context, Throwable cause) {
        String test = context.getRequiredTestMethod().getName();
        String rule = test.replaceFirst(".*_cli(\\d+)_.*", "CLI-$1");
        String reason = String.valueOf(cause.getMessage()).replaceFirst("^Assumption failed: ", "");
        System.out.println(
                rule.equals(test)
                        ? "skipped " + test + ": " + reason
                        : "skipped " + rule + " (" + test + "): " + reason);
    }
}
