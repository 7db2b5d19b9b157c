package io.kvorum.transport.netty;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

final class LibraryWarningsTest {
    private final Logger logger = Logger.getLogger(LibraryWarningsTest.class.getName());

    /** A chain of filters would keep the class loader of every earlier deployment. */
    @Test
    void aLaterFilterReplacesOursAndKeepsTheApplications() {
        logger.setLevel(Level.INFO);
        logger.setFilter(record -> !record.getMessage().equals("application"));

        LibraryWarnings.suppress(logger.getName(), record -> record.getMessage().equals("earlier"));
        LibraryWarnings.suppress(logger.getName(), record -> record.getMessage().equals("later"));

        assertThat(passes("earlier")).isTrue();
        assertThat(passes("later")).isFalse();
        assertThat(passes("application")).isFalse();
    }

    private boolean passes(String message) {
        return logger.getFilter().isLoggable(new LogRecord(Level.WARNING, message));
    }
}
