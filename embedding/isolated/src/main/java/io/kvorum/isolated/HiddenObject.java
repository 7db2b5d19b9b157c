package io.kvorum.isolated;

import io.kvorum.isolation.ContextLoader;
import io.kvorum.isolation.NestedLoader;
import io.kvorum.spi.ComponentException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** An object of the hidden server, called by reflection. Only the JDK's types cross this boundary. */
record HiddenObject(Object target) {
    /** Shared by all members in the JVM, so that the server's classes are loaded once. */
    private static @Nullable NestedLoader loader;

    /** Calls a static method without arguments. */
    static HiddenObject create(String className, String method) {
        try {
            Class<?> type = Class.forName(className, false, loader());
            return new HiddenObject(Objects.requireNonNull(invoke(find(type, method, 0), null)));
        } catch (ClassNotFoundException missing) {
            throw new IllegalStateException(
                    "the jar of kvorum-isolated lacks its folder META-INF/kvorum/server", missing);
        }
    }

    static synchronized NestedLoader loader() {
        if (loader == null) {
            boolean sharesSlf4j = hasSlf4j2();
            if (!sharesSlf4j) {
                JdkLogLevels.defaultToWarnings();
            }
            loader = NestedLoader.beside(HiddenObject.class, sharesSlf4j ? List.of("org.slf4j.") : List.of());
        }
        return loader;
    }

    private static boolean hasSlf4j2() {
        try {
            Class.forName("org.slf4j.spi.LoggingEventAware", false, HiddenObject.class.getClassLoader());
            return true;
        } catch (ClassNotFoundException missing) {
            return false;
        }
    }

    void run(String method, Object... arguments) {
        invoke(find(target.getClass(), method, arguments.length), target, arguments);
    }

    <T> T get(Class<T> result, String method) {
        return result.cast(Objects.requireNonNull(invoke(find(target.getClass(), method, 0), target)));
    }

    private static Method find(Class<?> type, String name, int parameters) {
        return Arrays.stream(type.getMethods())
                .filter(method -> method.getName().equals(name) && method.getParameterCount() == parameters)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(type + " has no method " + name));
    }

    /** The server's libraries find their services through the context class loader, which new threads inherit. */
    private static @Nullable Object invoke(Method method, @Nullable Object target, Object... arguments) {
        return withContext(method.getDeclaringClass().getClassLoader(), () -> {
            try {
                return method.invoke(target, arguments);
            } catch (InvocationTargetException thrown) {
                if (thrown.getTargetException() instanceof Error error) {
                    throw error;
                }
                throw visible(thrown.getTargetException());
            } catch (IllegalAccessException impossible) {
                throw new IllegalStateException(impossible);
            }
        });
    }

    static @Nullable Object withContext(@Nullable ClassLoader context, Supplier<@Nullable Object> action) {
        ClassLoader before = ContextLoader.swap(context);
        try {
            return action.get();
        } finally {
            ContextLoader.swap(before);
        }
    }

    /** The application cannot catch the server's exceptions by type, so they are wrapped in one that it can. */
    static RuntimeException visible(Throwable failure) {
        return failure instanceof RuntimeException unchecked
                        && !(failure.getClass().getClassLoader() instanceof NestedLoader)
                ? unchecked
                : new ComponentException(Objects.toString(failure.getMessage(), failure.toString()), failure);
    }
}
