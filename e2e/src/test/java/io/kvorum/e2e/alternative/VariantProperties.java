package io.kvorum.e2e.alternative;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Sets the properties of a {@link Variant} while its class runs. Each test JVM runs one class at a time. */
final class VariantProperties implements BeforeAllCallback, AfterAllCallback {
    private final Map<String, Optional<String>> previous = new HashMap<>();

    @Override
    public void beforeAll(ExtensionContext context) {
        Variant variant = context.getRequiredTestClass().getAnnotation(Variant.class);
        if (variant != null) {
            for (String property : variant.value()) {
                String[] pair = property.split("=", 2);
                previous.put(pair[0], Optional.ofNullable(System.setProperty(pair[0], pair[1])));
            }
        }
    }

    @Override
    public void afterAll(ExtensionContext context) {
        if (context.getRequiredTestClass().isAnnotationPresent(Variant.class)) {
            previous.forEach((name, value) ->
                    value.ifPresentOrElse(text -> System.setProperty(name, text), () -> System.clearProperty(name)));
        }
    }
}
