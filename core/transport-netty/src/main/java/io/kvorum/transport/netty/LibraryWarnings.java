package io.kvorum.transport.netty;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the libraries' messages about routine events out of {@code java.util.logging}. An application that embeds a member shares these
 * loggers with it, so their levels stay unchanged, and only the member's own messages are dropped.
 */
public final class LibraryWarnings {
    private static final String THREAD_PREFIX = "kvorum-";

    private static final List<String> NAMES = List.of(
            // A call was cancelled while its response was being sent.
            "io.grpc.netty.NettyServerHandler",
            // A message was malformed or too large, which its client is told.
            "io.grpc.netty.NettyServerStream",
            // In a test server, Netty logs here too: a client left before its connection was set up, or sent a frame on
            // a reset stream.
            "io.netty.bootstrap.ServerBootstrap",
            "io.netty.handler.codec.http2.DefaultHttp2ConnectionDecoder");

    /** Referenced here because the JDK loses a logger's filter when the logger is garbage collected. */
    private static final List<Logger> FILTERED = new ArrayList<>();

    private static boolean installed;

    private LibraryWarnings() {}

    /** Drops the routine messages of the member's event loops. Further calls have no effect. */
    public static synchronized void suppress() {
        if (!installed) {
            installed = true;
            NAMES.forEach(name ->
                    suppress(name, record -> Thread.currentThread().getName().startsWith(THREAD_PREFIX)));
        }
    }

    /**
     * Drops a logger's matching messages. Errors still pass, and so does everything while its level is FINE or lower. A later call for the
     * same logger replaces this one, also from another deployment of the application, whose predecessor can then be unloaded.
     */
    public static synchronized void suppress(String loggerName, Predicate<LogRecord> isOwn) {
        Logger logger = Logger.getLogger(loggerName);
        logger.setFilter(new RoutineFilter(logger, isOwn, applicationFilter(logger)));
        FILTERED.add(logger);
    }

    /** Compares class names, because another deployment's filter comes from another class loader. */
    private static @Nullable Filter applicationFilter(Logger logger) {
        Filter current = logger.getFilter();
        return current instanceof Supplier<?> ours
                        && current.getClass().getName().equals(RoutineFilter.class.getName())
                ? (Filter) ours.get()
                : current;
    }

    /** Supplies the application's filter through an interface of the JDK, which all deployments share. */
    private record RoutineFilter(
            Logger logger,
            Predicate<LogRecord> isOwn,
            @Nullable Filter application) implements Filter, Supplier<@Nullable Filter> {
        @Override
        public boolean isLoggable(LogRecord record) {
            boolean routine = record.getLevel().intValue() <= Level.WARNING.intValue()
                    && !logger.isLoggable(Level.FINE)
                    && isOwn.test(record);
            return !routine && (application == null || application.isLoggable(record));
        }

        @Override
        public @Nullable Filter get() {
            return application;
        }
    }
}
