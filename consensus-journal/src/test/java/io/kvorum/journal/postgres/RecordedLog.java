package io.kvorum.journal.postgres;

import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;
import java.util.stream.Collectors;
import org.slf4j.LoggerFactory;

/** The log output of the plug-in and the JDBC driver, including the driver's debug messages. */
final class RecordedLog implements AutoCloseable {
    private final ch.qos.logback.classic.Logger plugin =
            (ch.qos.logback.classic.Logger) LoggerFactory.getLogger("io.kvorum.journal");
    private final ListAppender<ILoggingEvent> events = new ListAppender<>();
    private final Logger driver = Logger.getLogger("org.postgresql");
    private final ByteArrayOutputStream driverOutput = new ByteArrayOutputStream();
    private final StreamHandler handler = new StreamHandler(driverOutput, new SimpleFormatter());

    RecordedLog() {
        events.start();
        plugin.addAppender(events);
        handler.setLevel(Level.FINE);
        driver.setLevel(Level.FINE);
        driver.addHandler(handler);
    }

    String text() {
        handler.flush();
        return events.list.stream().map(ILoggingEvent::getFormattedMessage).collect(Collectors.joining("\n"))
                + driverOutput.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() {
        plugin.detachAppender(events);
        driver.removeHandler(handler);
        driver.setLevel(null);
    }
}
