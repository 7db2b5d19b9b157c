package io.kvorum.wal.chronicle.file;

import java.util.logging.Filter;
import net.openhft.chronicle.core.Jvm;
import net.openhft.chronicle.core.cleaner.CleanerServiceLocator;
import net.openhft.chronicle.core.onoes.ExceptionHandler;
import net.openhft.chronicle.core.onoes.ThreadLocalisedExceptionHandler;
import org.slf4j.Logger;

/**
 * Suppresses the warnings of Chronicle that do not apply to the log:
 *
 * <ul>
 *   <li>Once per process, Chronicle frees a direct buffer and warns of a leak if another thread, such as one of Netty's, allocates direct
 *       memory at that moment. The log frees no such buffer.
 *   <li>On Java 26 and later, its fallback cleaner, which is not used, asks for JVM flags that cannot help.
 *   <li>On Java 26 and later, it cannot make a file channel ignore interrupts, and logs a stack trace for each file. The log's own
 *       channels do not ignore them either, so its threads are never interrupted.
 * </ul>
 */
final class ChronicleWarnings implements ExceptionHandler {
    private static final String FALLBACK_CLEANER =
            "net.openhft.chronicle.core.internal.cleaner.ReflectionBasedByteBufferCleanerService";
    private static final String INTERRUPTS = "Couldn't disable close on interrupt";

    private ChronicleWarnings() {}

    /** Applies to the calling thread for good, and not to an embedding application that uses Chronicle on its own threads. */
    static synchronized void suppress() {
        ((ThreadLocalisedExceptionHandler) Jvm.warn()).threadLocalHandler(new ChronicleWarnings());
        // The fallback cleaner uses java.util.logging, while Chronicle chooses its cleaner.
        var cleanerLog = java.util.logging.Logger.getLogger(FALLBACK_CLEANER);
        Filter previous = cleanerLog.getFilter();
        cleanerLog.setFilter(record -> false);
        try {
            CleanerServiceLocator.cleanerService();
        } finally {
            cleanerLog.setFilter(previous);
        }
    }

    @Override
    public void on(Class<?> type, String message, Throwable failure) {
        if (type != CleanerServiceLocator.class && !INTERRUPTS.equals(message)) {
            Jvm.warn().defaultHandler().on(type, message, failure);
        }
    }

    @Override
    public void on(Logger logger, String message, Throwable failure) {
        Jvm.warn().defaultHandler().on(logger, message, failure);
    }
}
