package io.kvorum.wal.chronicle.file;

import java.util.concurrent.CompletableFuture;
import net.openhft.chronicle.core.Jvm;
import net.openhft.chronicle.core.cleaner.CleanerServiceLocator;
import net.openhft.chronicle.core.onoes.ExceptionHandler;
import org.slf4j.Logger;

/**
 * Lets Chronicle choose how it frees direct buffers, without the false alarm that this can raise. Once per process, Chronicle frees
 * a buffer and expects that the JVM has less direct memory in use than before. Any other thread that allocates some at that moment,
 * such as one of Netty's, makes it warn of a leak where there is none. The log works on mapped files and frees no such buffer.
 */
final class CleanerSelfCheck {
    private CleanerSelfCheck() {}

    /** Makes Chronicle choose its cleaner, unless it already has. */
    static void run() {
        withoutAlarm(CleanerServiceLocator::cleanerService);
    }

    /** Runs the check on its own thread, because Chronicle's thread-local warning handler cannot be reset. */
    static void withoutAlarm(Runnable check) {
        ExceptionHandler others = new AllButTheAlarm(Jvm.warn().defaultHandler());
        CompletableFuture.runAsync(
                        () -> {
                            Jvm.setThreadLocalExceptionHandlers(
                                    Jvm.error().defaultHandler(),
                                    others,
                                    Jvm.debug().defaultHandler());
                            check.run();
                        },
                        task -> new Thread(task, "chronicle-self-check").start())
                .join();
    }

    private record AllButTheAlarm(ExceptionHandler others) implements ExceptionHandler {
        @Override
        public void on(Class<?> type, String message, Throwable failure) {
            if (type != CleanerServiceLocator.class) {
                others.on(type, message, failure);
            }
        }

        @Override
        public void on(Logger logger, String message, Throwable failure) {
            others.on(logger, message, failure);
        }
    }
}
