package io.kvorum.server.logging;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.filter.Filter;
import ch.qos.logback.core.spi.FilterReply;

/** Threads, and all that these start, of which nobody reads anything in the log; every other thread goes before them. */
public final class SilentThreads extends ThreadGroup {
    public SilentThreads(String name) {
        super(name);
        setMaxPriority(Thread.MIN_PRIORITY);
    }

    /** For an output that is written to by the thread that logs. */
    static final class Silence extends Filter<ILoggingEvent> {
        @Override
        public FilterReply decide(ILoggingEvent event) {
            return Thread.currentThread().getThreadGroup() instanceof SilentThreads
                    ? FilterReply.DENY
                    : FilterReply.NEUTRAL;
        }
    }
}
