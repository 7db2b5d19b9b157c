package io.kvorum.isolated;

import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** The levels of the member's loggers in {@code java.util.logging}, which prints INFO to standard error by default. */
final class JdkLogLevels {
    /** Referenced here because the JDK loses a logger's level when it is garbage collected. The second is Chronicle Queue's. */
    private static final List<Logger> LOGGERS = List.of(Logger.getLogger("io.kvorum"), Logger.getLogger("net.openhft"));

    private JdkLogLevels() {}

    /** Keeps a level that the application has set. */
    static void defaultToWarnings() {
        for (Logger logger : LOGGERS) {
            if (logger.getLevel() == null) {
                logger.setLevel(Level.WARNING);
            }
        }
    }
}
