package io.kvorum.e2e.packages;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/** A test that takes a minute or changes much, and runs only where it is asked for. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("packages")
@EnabledIfSystemProperty(named = "kvorum.packages", matches = "true", disabledReason = "it needs mvn verify -Ppackages")
@interface OnRequest {}
