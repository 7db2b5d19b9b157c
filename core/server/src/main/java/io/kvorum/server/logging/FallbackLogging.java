package io.kvorum.server.logging;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Prints warnings and errors to standard error in an application that has no SLF4J provider. SLF4J would otherwise print a warning of its
 * own and discard everything, including the reason why a member stopped. This provider is not registered as a service, so it never
 * competes with the application's.
 */
public final class FallbackLogging implements SLF4JServiceProvider, ILoggerFactory {
    private static final String PROVIDER = "slf4j.provider";

    /** The second property keeps SLF4J from reporting the first. */
    private static final Map<String, String> SELECTION =
            Map.of(PROVIDER, FallbackLogging.class.getName(), "slf4j.internal.verbosity", "WARN");

    private final IMarkerFactory markers = new BasicMarkerFactory();
    private final MDCAdapter context = new NOPMDCAdapter();
    private volatile Level threshold = Level.WARN;

    /** Selects this provider unless the application has one or SLF4J is already initialised. Restores the system properties. */
    public static synchronized void installIfNeeded() {
        if (System.getProperty(PROVIDER) != null || !isOnlyChoice(LoggerFactory.class.getClassLoader())) {
            return;
        }
        List<String> added = new ArrayList<>();
        SELECTION.forEach((name, value) -> {
            if (System.getProperties().putIfAbsent(name, value) == null) {
                added.add(name);
            }
        });
        try {
            LoggerFactory.getILoggerFactory();
        } finally {
            added.forEach(System::clearProperty);
        }
    }

    /** In an application server, SLF4J may come from a parent class loader that cannot see this class. */
    private static boolean isOnlyChoice(ClassLoader slf4j) {
        try {
            return ServiceLoader.load(SLF4JServiceProvider.class, slf4j).stream()
                            .findAny()
                            .isEmpty()
                    && Class.forName(FallbackLogging.class.getName(), false, slf4j) == FallbackLogging.class;
        } catch (ClassNotFoundException | ServiceConfigurationError leftToSlf4j) {
            return false;
        }
    }

    void includeInfo() {
        threshold = Level.INFO;
    }

    @Override
    public Logger getLogger(String name) {
        return new StandardErrorLogger(name, level -> level.toInt() >= threshold.toInt());
    }

    @Override
    public void initialize() {}

    @Override
    public ILoggerFactory getLoggerFactory() {
        return this;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return markers;
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return context;
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0.99";
    }
}
