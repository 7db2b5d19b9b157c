package io.kvorum.transport.netty;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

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

    /** Drops a logger's matching messages for good. Errors still pass, and so does everything while its level is FINE or lower. */
    public static synchronized void suppress(String loggerName, Predicate<LogRecord> isOwn) {
        Logger logger = Logger.getLogger(loggerName);
        Filter previous = logger.getFilter();
        logger.setFilter(record -> {
            boolean routine = record.getLevel().intValue() <= Level.WARNING.intValue()
                    && !logger.isLoggable(Level.FINE)
                    && isOwn.test(record);
            return !routine && (previous == null || previous.isLoggable(record));
        });
        FILTERED.add(logger);
    }
}
