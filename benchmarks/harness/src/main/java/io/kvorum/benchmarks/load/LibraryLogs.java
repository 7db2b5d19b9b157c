package io.kvorum.benchmarks.load;

import org.slf4j.LoggerFactory;
import org.slf4j.helpers.NOP_FallbackServiceProvider;

/**
 * In a generated project, the load generator uses the server's libraries. They include Logback, which without a configuration prints every
 * HTTP/2 frame, and so slows down the measurement.
 */
public final class LibraryLogs {
    private LibraryLogs() {}

    /** Must be called before the first logger is created. */
    public static void disable() {
        System.setProperty(LoggerFactory.PROVIDER_PROPERTY_KEY, NOP_FallbackServiceProvider.class.getName());
    }
}
