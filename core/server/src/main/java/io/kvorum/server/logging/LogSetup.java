package io.kvorum.server.logging;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.Layout;
import ch.qos.logback.core.OutputStreamAppender;
import ch.qos.logback.core.encoder.LayoutWrappingEncoder;
import io.kvorum.spi.ComponentException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/**
 * Sets logging up in code, for a server process only: a program that embeds Kvorum logs as it likes.
 *
 * <p>{@link LogLevels} decides what is logged.
 */
public final class LogSetup {
    private LogSetup() {}

    /**
     * Replaces whatever logging was set up before.
     *
     * @param level as etcd names them
     * @param overrides the levels of single loggers, by name
     * @param json one JSON object per line instead of lines for people
     * @param outputs {@code default}, {@code stderr}, {@code stdout}, or files, with commas
     * @throws ComponentException if an output cannot be used
     */
    public static void apply(String level, Map<String, String> overrides, boolean json, String outputs) {
        apply(level, overrides, json, outputs, false);
    }

    static void apply(String level, Map<String, String> overrides, boolean json, String outputs, boolean lazily) {
        LoggerContext context = (LoggerContext) LoggerFactory.getILoggerFactory();
        List<OutputStream> streams = open(outputs, lazily);
        context.reset();
        Logger root = context.getLogger(org.slf4j.Logger.ROOT_LOGGER_NAME);
        LogLevels.set(context, level, overrides);
        for (OutputStream stream : LogOutputs.detach(streams)) {
            root.addAppender(
                    appender(context, stream, json ? new JsonLayout() : new ConsoleLayout(TimeZone.getDefault())));
        }
        takeOverPlatformLogging();
    }

    /** gRPC logs to the platform's logging, which would print lines of its own kind. */
    private static void takeOverPlatformLogging() {
        if (!SLF4JBridgeHandler.isInstalled()) {
            SLF4JBridgeHandler.removeHandlersForRootLogger();
            SLF4JBridgeHandler.install();
        }
    }

    private static OutputStreamAppender<ILoggingEvent> appender(
            LoggerContext context, OutputStream stream, Layout<ILoggingEvent> layout) {
        layout.setContext(context);
        layout.start();
        LayoutWrappingEncoder<ILoggingEvent> encoder = new LayoutWrappingEncoder<>();
        encoder.setContext(context);
        encoder.setCharset(StandardCharsets.UTF_8);
        encoder.setLayout(layout);
        encoder.start();
        OutputStreamAppender<ILoggingEvent> appender = new OutputStreamAppender<>();
        appender.setContext(context);
        appender.setEncoder(encoder);
        appender.setOutputStream(stream);
        RepetitionLimit limit = new RepetitionLimit();
        limit.start();
        appender.addFilter(new SilentThreads.Silence());
        appender.addFilter(limit);
        appender.start();
        return appender;
    }

    private static List<OutputStream> open(String outputs, boolean lazily) {
        List<String> names = List.of(outputs.split(","));
        if (names.contains("/dev/null")) {
            return List.of();
        }
        if (names.size() > 1 && names.contains("default")) {
            throw new ComponentException("multi logoutput for \"default\" is not supported yet");
        }
        List<OutputStream> streams = new ArrayList<>();
        for (String name : names) {
            streams.add(openOne(name.strip(), lazily));
        }
        return streams;
    }

    private static OutputStream openOne(String name, boolean lazily) {
        return switch (name) {
            // What a service writes to stderr is in the journal, and elsewhere there is none.
            case "default", "stderr", "systemd/journal" -> new StandardStream(System.err);
            case "stdout" -> new StandardStream(System.out);
            default -> {
                try {
                    yield lazily ? new LazyFile(Path.of(name)) : LazyFile.openNow(Path.of(name));
                } catch (IOException failure) {
                    throw new ComponentException("cannot log to " + name + " (--log-outputs): " + failure, failure);
                }
            }
        };
    }
}
