package io.kvorum.e2e.alternative;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Runs the nested suites of a class with other system properties, and checks that their members ran the chosen plug-ins. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("variant")
@ExtendWith({VariantProperties.class, PluginCheck.class})
@interface Variant {
    /** The properties, each as {@code NAME=VALUE}. */
    String[] value();
}
