package io.kvorum.server.plugin;

import io.kvorum.spi.ComponentException;
import java.util.ServiceConfigurationError;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Calls of a plug-in's code while the server starts. Libraries look for classes and services by the thread's context class
 * loader, and threads that are made inherit it: so it is the plug-in's meanwhile. What does not link is put into a sentence.
 */
final class PluginCode {
    private PluginCode() {}

    /**
     * Does the work.
     *
     * @param who begins the sentence that tells of a failure
     * @throws ComponentException if classes are missing, or do not fit together
     */
    static <T> T call(ClassLoader loader, Supplier<String> who, Supplier<T> work) {
        ClassLoader before = ContextLoaders.swap(loader);
        try {
            return work.get();
        } catch (LinkageError | ServiceConfigurationError | ClassCastException broken) {
            throw new ComponentException(who.get() + " cannot be used: " + Misfit.reason(broken, loader), broken);
        } catch (SecurityException denied) {
            // Reading all jars is too slow for a plug-in's own exception, which may reject a client.
            boolean byVerifier = Stream.of(denied.getStackTrace())
                    .anyMatch(frame -> frame.getClassName().equals("java.util.jar.JarVerifier"));
            throw byVerifier ? JarChecks.invalidSignature(loader).orElseThrow(() -> denied) : denied;
        } finally {
            ContextLoaders.swap(before);
        }
    }

    /**
     * Like {@link #call}, while a plug-in from the plug-in directory is loaded or configured: every failure then names the jar of
     * {@code type}. Code on the class path keeps the application's context class loader, and its own exceptions.
     */
    static <T> T load(Class<?> type, String who, Supplier<T> work) {
        if (!(type.getClassLoader() instanceof PluginClassLoader)) {
            return work.get();
        }
        String jar = JarOf.name(type);
        String named = who.contains(jar) ? who : who + " (" + jar + ")";
        try {
            return call(type.getClassLoader(), () -> named, work);
        } catch (Throwable failure) {
            String reason =
                    failure instanceof ComponentException ? String.valueOf(failure.getMessage()) : failure.toString();
            throw failure instanceof ComponentException known && reason.contains(jar)
                    ? known
                    : new ComponentException(named + " cannot be used: " + reason, failure);
        }
    }
}
