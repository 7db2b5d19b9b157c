package io.kvorum.server.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.SpiVersion;
import java.util.List;
import org.junit.jupiter.api.Test;

final class PluginRegistryTest {
    @Test
    void aPartIsChosenByName() {
        PluginRegistry registry =
                PluginRegistry.of(List.of(new NamedPlugin("one", "alpha"), new NamedPlugin("two", "beta")));
        assertThat(registry.choose(Port.STORAGE, "beta").plugin()).isEqualTo("two");
    }

    @Test
    void anUnknownNameListsTheKnownOnes() {
        PluginRegistry registry =
                PluginRegistry.of(List.of(new NamedPlugin("one", "beta"), new NamedPlugin("two", "alpha")));
        assertThatThrownBy(() -> registry.choose(Port.STORAGE, "gamma"))
                .isInstanceOf(ComponentException.class)
                .hasMessage("there is no storage backend named \"gamma\" (--storage); available: alpha, beta;"
                        + " to add another, install its plug-in in the plugins directory, or set --plugin-dir");
    }

    @Test
    void noNameIsAnErrorOfItsOwn() {
        PluginRegistry registry = PluginRegistry.of(List.of(new NamedPlugin("one", "alpha")));
        assertThatThrownBy(() -> registry.choose(Port.STORAGE, ""))
                .hasMessage("no storage backend is selected: set --storage to one of: alpha");
        assertThatThrownBy(() -> registry.choose(Port.WAL, "chronicle"))
                .hasMessageContaining("none, because no plug-in provides one")
                .hasMessageContaining("io.kvorum:kvorum-embedded");
    }

    @Test
    void aNameThatIsOfferedTwiceNamesBothPlugins() {
        assertThatThrownBy(() ->
                        PluginRegistry.of(List.of(new NamedPlugin("one", "alpha"), new NamedPlugin("two", "alpha"))))
                .hasMessageContaining("\"alpha\" is provided by two plug-ins, one and two");
    }

    @Test
    void aPluginForAnotherInterfaceIsRefusedByName() {
        assertThatThrownBy(() -> PluginRegistry.of(List.of(new NamedPlugin("old", "alpha", 2_000))))
                .hasMessageContaining("plug-in old was built for SPI version 2.0")
                .hasMessageContaining("this server has " + SpiVersion.format(SpiVersion.CURRENT));
    }
}
