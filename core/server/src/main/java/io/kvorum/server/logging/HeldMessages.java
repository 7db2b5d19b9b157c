package io.kvorum.server.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import org.slf4j.LoggerFactory;

/** Holds the first 1,000 messages below WARN while plug-ins load, because the log outputs are opened only after that. */
final class HeldMessages extends Filter<ILoggingEvent> {
    private static final Queue<ILoggingEvent> HELD = new ArrayBlockingQueue<>(1_000);

    /** Lasts until the appenders are replaced. */
    static void hold() {
        Logger root = (Logger) LoggerFactory.getLogger(Logger.ROOT_LOGGER_NAME);
        root.iteratorForAppenders().forEachRemaining(appender -> appender.addFilter(new HeldMessages()));
    }

    /** Logs those that the current levels allow. */
    static void release(LoggerContext context) {
        for (ILoggingEvent event = HELD.poll(); event != null; event = HELD.poll()) {
            Logger logger = context.getLogger(event.getLoggerName());
            if (logger.isEnabledFor(event.getLevel())) {
                logger.callAppenders(event);
            }
        }
    }

    @Override
    public FilterReply decide(ILoggingEvent event) {
        if (event.getLevel().isGreaterOrEqual(Level.WARN)) {
            return FilterReply.NEUTRAL;
        }
        event.prepareForDeferredProcessing();
        event.getCallerData();
        HELD.offer(event);
        return FilterReply.DENY;
    }
}
