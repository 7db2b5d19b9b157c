package io.kvorum.junit;

import java.lang.reflect.Constructor;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.junit.jupiter.api.extension.TestInstantiationAwareExtension.ExtensionContextScope;
import org.junit.platform.commons.support.AnnotationSupport;

/** The parameter resolvers of other extensions, such as Spring's. JUnit fails a test if two resolvers support one parameter. */
final class OtherResolvers {
    /** Set while another resolver is being asked; true once that resolver has asked ours. */
    private static final ThreadLocal<Boolean> DELEGATED = new ThreadLocal<>();

    private OtherResolvers() {}

    /** Whether one of them resolves the parameter. An annotation alone does not tell, because no extension may know it. */
    static boolean claim(ParameterContext parameter, ExtensionContext context) {
        if (DELEGATED.get() != null) {
            DELEGATED.set(true);
            return false;
        }
        // The extensions of a nested class do not apply to the constructor of an enclosing one.
        ExtensionContext ofClass = defaultScope(parameter, context);
        ExtensionContext registry = ofClass.getTestClass().equals(context.getTestClass()) ? context : ofClass;
        List<?> resolvers;
        try {
            // JUnit has no public API that lists the registered extensions, and before 5.12 no internal one.
            resolvers = (List<?>) Class.forName(
                            "org.junit.jupiter.engine.extension.ExtensionContextInternal",
                            false,
                            context.getClass().getClassLoader())
                    .getMethod("getExtensions", Class.class)
                    .invoke(registry, ParameterResolver.class);
        } catch (ReflectiveOperationException | IllegalArgumentException unavailable) {
            return Arrays.stream(parameter.getParameter().getAnnotations())
                            .anyMatch(annotation ->
                                    annotation.annotationType().getName().startsWith("org.springframework.beans."))
                    && hasSpring(context);
        }
        return resolvers.stream().anyMatch(resolver -> claims((ParameterResolver) resolver, parameter, context));
    }

    /** A resolver that asks ours, and so ours too, has no claim of its own. */
    private static boolean claims(ParameterResolver resolver, ParameterContext parameter, ExtensionContext context) {
        DELEGATED.set(false);
        try {
            boolean ofTest = resolver.getTestInstantiationExtensionContextScope(context.getRoot())
                    == ExtensionContextScope.TEST_METHOD;
            return resolver.supportsParameter(parameter, ofTest ? context : defaultScope(parameter, context))
                    && !DELEGATED.get();
        } finally {
            DELEGATED.remove();
        }
    }

    /** The context that JUnit passes in its default scope: for a test class's constructor, that of the class. */
    static ExtensionContext defaultScope(ParameterContext parameter, ExtensionContext context) {
        return Stream.iterate(
                        context, Objects::nonNull, child -> child.getParent().orElse(null))
                .filter(candidate -> parameter.getDeclaringExecutable() instanceof Constructor<?> constructor
                        && candidate.getElement().equals(Optional.of(constructor.getDeclaringClass())))
                .findFirst()
                .orElse(context);
    }

    private static boolean hasSpring(ExtensionContext context) {
        return AnnotationSupport.findRepeatableAnnotations(context.getElement(), ExtendWith.class).stream()
                        .flatMap(annotation -> Arrays.stream(annotation.value()))
                        .anyMatch(extension -> extension.getName().startsWith("org.springframework."))
                || context.getParent().filter(OtherResolvers::hasSpring).isPresent();
    }
}
