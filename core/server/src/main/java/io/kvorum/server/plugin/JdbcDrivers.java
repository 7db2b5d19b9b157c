package io.kvorum.server.plugin;

import java.sql.Driver;
import java.util.Iterator;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/**
 * Loads JDBC drivers, which then register themselves. {@code DriverManager} searches for them once per JVM, and only with the context class
 * loader of its first caller. It gives each caller only the drivers of its own class loader.
 */
final class JdbcDrivers {
    /** A broken driver does not keep the next one from loading, but an iterator that cannot read its files may fail forever. */
    private static final int FAILURES_MAX = 16;

    private JdbcDrivers() {}

    /** Also loads the drivers of the server and of an embedding application, because the plug-in may become that first caller. */
    static void register(PluginClassLoader plugin, ClassLoader server) {
        Stream.of(Thread.currentThread().getContextClassLoader(), ClassLoader.getSystemClassLoader(), server, plugin)
                .distinct()
                .forEach(loader -> ContextLoaders.run(loader, () -> loadAll(loader)));
    }

    private static void loadAll(ClassLoader loader) {
        Iterator<Driver> drivers = ServiceLoader.load(Driver.class, loader).iterator();
        for (int failures = 0; failures < FAILURES_MAX; failures++) {
            try {
                drivers.forEachRemaining(driver -> {});
                return;
            } catch (ServiceConfigurationError | LinkageError | SecurityException broken) {
                LoggerFactory.getLogger(JdbcDrivers.class).warn("cannot load a JDBC driver: {}", broken.toString());
            }
        }
    }
}
