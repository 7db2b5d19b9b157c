package io.kvorum.testing;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/**
 * This module inherits the dependencies of {@code kvorum-embedded} and {@code kvorum-distribution} as an application does, and
 * {@code kvorum-junit} packages them.
 */
final class DependenciesTest {
    @Test
    void anEmbeddedServerDoesNotBringTheCommandLineTools() {
        ClassLoader classPath = getClass().getClassLoader();
        assertThat(classPath.getResource("io/kvorum/server/Main.class")).isNotNull();
        assertThat(classPath.getResource("io/kvorum/utl/Main.class")).isNull();
        assertThat(classPath.getResource("io/kvorum/ctl/Main.class")).isNull();
    }
}
