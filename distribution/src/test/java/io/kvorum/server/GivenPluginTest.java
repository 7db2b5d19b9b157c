package io.kvorum.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.server.plugin.PluginLoader;
import io.kvorum.spi.KvorumPlugin;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A plug-in that is passed to the builder, and that is also registered on the class path. */
final class GivenPluginTest {
    private static List<KvorumPlugin> registered() {
        return PluginLoader.load(GivenPluginTest.class.getClassLoader(), Optional.empty());
    }

    @Test
    void theServerStarts() {
        Kvorum.Builder builder = Kvorum.embedded().inMemory();
        registered().forEach(builder::plugin);

        try (Kvorum server = builder.start()) {
            server.client().put("key", "value");
            assertThat(server.client().get("key")).isPresent();
        }
    }

    @Test
    void theGivenInstanceIsUsed() {
        List<KvorumPlugin> given = registered();

        assertThat(PluginLoader.load(getClass().getClassLoader(), Optional.empty(), given))
                .containsExactlyElementsOf(given);
    }

    @Test
    void twoGivenInstancesStillClash() {
        Kvorum.Builder builder = Kvorum.embedded().inMemory();
        registered().forEach(builder::plugin);
        registered().forEach(builder::plugin);

        assertThatThrownBy(builder::start).hasMessageContaining("is provided by two plug-ins");
    }
}
