package io.kvorum.server.logging;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.function.Predicate;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;

/** A logger of {@link FallbackLogging}. */
final class StandardErrorLogger extends LegacyAbstractLogger {
    private final transient Predicate<Level> enabled;

    StandardErrorLogger(String name, Predicate<Level> enabled) {
        this.name = name;
        this.enabled = enabled;
    }

    @Override
    protected void handleNormalizedLoggingCall(
            Level level, Marker marker, String pattern, Object[] arguments, Throwable cause) {
        StringWriter text = new StringWriter();
        PrintWriter lines = new PrintWriter(text);
        lines.println(Instant.now() + " " + level + " " + name + ": "
                + MessageFormatter.basicArrayFormat(pattern, arguments));
        if (cause != null) {
            cause.printStackTrace(lines);
        }
        System.err.print(text); // one call, so that threads do not interleave
    }

    @Override
    protected String getFullyQualifiedCallerName() {
        return StandardErrorLogger.class.getName();
    }

    @Override
    public boolean isTraceEnabled() {
        return enabled.test(Level.TRACE);
    }

    @Override
    public boolean isDebugEnabled() {
        return enabled.test(Level.DEBUG);
    }

    @Override
    public boolean isInfoEnabled() {
        return enabled.test(Level.INFO);
    }

    @Override
    public boolean isWarnEnabled() {
        return enabled.test(Level.WARN);
    }

    @Override
    public boolean isErrorEnabled() {
        return enabled.test(Level.ERROR);
    }
}
