package io.kvorum.junit;

import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** The parameter resolvers of other extensions, such as Spring's. JUnit fails a test if two resolvers support one parameter. */
final class OtherResolvers {
    private static final ThreadLocal<Boolean> ASKING = new ThreadLocal<>();

    private OtherResolvers() {}

    /** Whether one of them resolves the parameter. An annotation alone does not tell, because no extension may know it. */
    static boolean claim(ParameterContext parameter, ExtensionContext context) {
        if (ASKING.get() != null) {
            return true; // The other resolver delegates to ours, so it has no claim of its own.
        }
        ASKING.set(true);
        try {
            // JUnit has no public API that lists the registered extensions.
            List<?> resolvers = (List<?>) Class.forName(
                            "org.junit.jupiter.engine.extension.ExtensionContextInternal",
                            false,
                            context.getClass().getClassLoader())
                    .getMethod("getExtensions", Class.class)
                    .invoke(context, ParameterResolver.class);
            return resolvers.stream()
                    .filter(resolver -> !(resolver instanceof KvorumExtension))
                    .anyMatch(resolver -> ((ParameterResolver) resolver).supportsParameter(parameter, context));
        } catch (ReflectiveOperationException unavailable) {
            return Arrays.stream(parameter.getParameter().getAnnotations())
                    .anyMatch(annotation ->
                            annotation.annotationType().getName().startsWith("org.springframework.beans."));
        } finally {
            ASKING.remove();
        }
    }
}
