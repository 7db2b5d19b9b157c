package io.kvorum.transport.netty;

import io.kvorum.spi.runtime.Metrics;
import java.util.function.Consumer;

/** Runs the handlers of one transport with their plug-in's class loader, and counts their failures. Any thread. */
final class HandlerCode {
    /** The server sets it as the context class loader while a factory creates its transport. */
    private final ClassLoader pluginLoader = Thread.currentThread().getContextClassLoader();

    private final Metrics.Counter failures;

    HandlerCode(Metrics metrics, String protocol) {
        failures = metrics.counter(
                "kvorum_listener_handler_failures_total",
                "Connections closed because a plug-in's handler threw an exception.",
                "protocol",
                protocol);
    }

    void guard(Runnable pluginCode, Consumer<Throwable> onFailure) {
        try {
            run(pluginLoader, pluginCode);
        } catch (Throwable failure) {
            failures.increment();
            onFailure.accept(failure);
        }
    }

    /** The event loops serve all transports, so their threads must not inherit the plug-in's class loader when a bind starts them. */
    static void runAsServer(Runnable code) {
        run(HandlerCode.class.getClassLoader(), code);
    }

    private static void run(ClassLoader loader, Runnable code) {
        Thread thread = Thread.currentThread();
        ClassLoader before = thread.getContextClassLoader();
        thread.setContextClassLoader(loader);
        try {
            code.run();
        } finally {
            thread.setContextClassLoader(before);
        }
    }
}
