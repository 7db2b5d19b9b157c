package io.kvorum.e2e.examples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.client.keys.Keys;
import io.kvorum.examples.freeze.FreezePlugin;
import io.kvorum.server.Kvorum;
import org.junit.jupiter.api.Test;

/** The README's plug-in works in a server as the README describes. */
final class FreezeExampleTest {
    @Test
    void onlyPutsAndDeletesUnderThePrefixAreRefused() {
        try (Kvorum server = Kvorum.embedded()
                .inMemory()
                .port(0)
                .plugin(new FreezePlugin())
                .setting("interceptors", "freeze")
                .start()) {
            var keys = Keys.strings(server.client());
            keys.put("/open/a", "1");

            assertThatThrownBy(() -> keys.put("/frozen/a", "1")).hasMessageContaining("permission denied");
            assertThatThrownBy(() -> keys.deletePrefix("/")).hasMessageContaining("permission denied");
            assertThat(keys.getPrefix("/")).hasSize(1);
        }
    }
}
