package io.kvorum.isolation;

import org.jspecify.annotations.Nullable;

/** Changes the context class loader of an application's thread for a call of the hidden server. */
public final class ContextLoader {
    private ContextLoader() {}

    /** Sets the current thread's context class loader if the thread allows it, and returns the previous one. */
    public static @Nullable ClassLoader swap(@Nullable ClassLoader loader) {
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        try {
            if (loader != before) {
                Thread.currentThread().setContextClassLoader(loader);
            }
        } catch (SecurityException ignored) {
            // Some threads of the JDK, such as those that complete asynchronous I/O, keep their own loader.
        }
        return before;
    }
}
