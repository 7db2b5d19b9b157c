package io.kvorum.e2e.alternative;

import io.kvorum.server.process.ChosenParts;
import io.kvorum.server.process.ReportedPlugins;
import java.io.IOException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;

/** Fails a nested suite whose tests passed, although it started no member with the chosen plug-ins, or one with others. */
final class PluginCheck implements BeforeAllCallback, TestWatcher, AfterAllCallback {
    private @Nullable ReportedPlugins reported;
    private boolean anyTestPassed;

    @Override
    public void beforeAll(ExtensionContext context) throws IOException {
        if (context.getRequiredTestClass().isMemberClass()) {
            reported = ReportedPlugins.collect();
            anyTestPassed = false;
        }
    }

    @Override
    public void testSuccessful(ExtensionContext context) {
        anyTestPassed = true;
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        try (ReportedPlugins ofSuite = reported) {
            reported = null;
            if (ofSuite != null && anyTestPassed) {
                ofSuite.assertExactly(ChosenParts.chosen());
            }
        }
    }
}
