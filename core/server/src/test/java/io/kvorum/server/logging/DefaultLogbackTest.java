package io.kvorum.server.logging;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.BasicConfigurator;
import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import org.junit.jupiter.api.Test;

final class DefaultLogbackTest {
    private final LoggerContext context = new LoggerContext();

    @Test
    void onlyTheMembersLibrariesAreQuietened() {
        BasicConfigurator defaults = new BasicConfigurator();
        defaults.setContext(context);
        defaults.configure(context);
        context.getLogger("io.grpc").setLevel(Level.TRACE);

        DefaultLogback.hideDebugMessages(context);

        assertThat(context.getLogger("io.netty.buffer").getEffectiveLevel()).isEqualTo(Level.INFO);
        assertThat(context.getLogger("io.grpc").getEffectiveLevel()).isEqualTo(Level.TRACE);
        assertThat(context.getLogger("application").getEffectiveLevel()).isEqualTo(Level.DEBUG);
    }

    @Test
    void aConfiguredDebugLevelIsKept() {
        context.getLogger(Logger.ROOT_LOGGER_NAME).setLevel(Level.DEBUG);

        DefaultLogback.hideDebugMessages(context);

        assertThat(context.getLogger("io.kvorum").getEffectiveLevel()).isEqualTo(Level.DEBUG);
    }
}
