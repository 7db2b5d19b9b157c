package io.kvorum.junit;

import io.kvorum.isolation.ContextLoader;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A proxy for an object of module {@code testing}, whose class may come from a separate class loader. Each interface
 * method calls the target's method of the same name. Only JDK types and other proxied objects cross the boundary.
 */
final class Mirror implements InvocationHandler {
    private static final Map<String, Class<?>> INTERFACES = Map.of(
            "io.kvorum.testing.TestCluster", KvorumCluster.class,
            "io.kvorum.testing.TestCluster$Builder", KvorumCluster.Builder.class,
            "io.kvorum.testing.TestMember", KvorumMember.class);

    private final Object target;

    private Mirror(Object target) {
        this.target = target;
    }

    /** Returns the target of a proxy. */
    static Object targetOf(Object mirrored) {
        return ((Mirror) Proxy.getInvocationHandler(mirrored)).target;
    }

    /** Calls a static method. */
    static <T> T call(Class<T> result, Class<?> type, String method, int argument) {
        try {
            return result.cast(Objects.requireNonNull(invokeTarget(null, type.getMethod(method, int.class), argument)));
        } catch (RuntimeException | Error refusal) {
            throw refusal;
        } catch (Throwable impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    @Override
    public @Nullable Object invoke(Object proxy, Method method, Object @Nullable [] given) throws Throwable {
        Object[] arguments = given == null ? new Object[0] : given;
        if (method.getName().equals("equals")) {
            Object other = arguments[0];
            return other != null
                    && Proxy.isProxyClass(other.getClass())
                    && Proxy.getInvocationHandler(other) instanceof Mirror mirror
                    && target.equals(mirror.target);
        }
        Class<?>[] types = Arrays.stream(method.getParameterTypes())
                .map(type -> type == KvorumMember.class ? loadTargetClass("io.kvorum.testing.TestMember") : type)
                .toArray(Class<?>[]::new);
        for (int i = 0; i < arguments.length; i++) {
            arguments[i] = arguments[i] instanceof KvorumMember member ? targetOf(member) : arguments[i];
        }
        return invokeTarget(target, target.getClass().getMethod(method.getName(), types), arguments);
    }

    private Class<?> loadTargetClass(String name) {
        try {
            return Class.forName(name, false, target.getClass().getClassLoader());
        } catch (ClassNotFoundException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Sets the context class loader, so that threads started by the call find the target's services. */
    private static @Nullable Object invokeTarget(@Nullable Object target, Method method, Object... arguments)
            throws Throwable {
        ClassLoader before = ContextLoader.swap(method.getDeclaringClass().getClassLoader());
        try {
            return mirrored(method.invoke(target, arguments));
        } catch (InvocationTargetException thrown) {
            throw HiddenPlugins.explain(thrown.getTargetException());
        } finally {
            ContextLoader.swap(before);
        }
    }

    private static @Nullable Object mirrored(@Nullable Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(Mirror::mirrored).toList();
        }
        if (value == null) {
            return null;
        }
        Class<?> type = INTERFACES.get(value.getClass().getName());
        return type == null
                ? value
                : Proxy.newProxyInstance(Mirror.class.getClassLoader(), new Class<?>[] {type}, new Mirror(value));
    }
}
