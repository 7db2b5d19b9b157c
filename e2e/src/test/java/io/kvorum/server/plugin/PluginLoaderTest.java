package io.kvorum.server.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.e2e.fixtures.PluginJar;
import io.kvorum.server.plugin.library.AbsentLibrary;
import io.kvorum.server.plugin.library.NeedsItAtOnce;
import io.kvorum.server.plugin.library.NeedsItForItsParts;
import io.kvorum.server.plugin.library.NeedsItWhenMade;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.config.Config;
import io.kvorum.spi.storage.StorageFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is dropped into the folder and does not work is named, with what it lacks. */
final class PluginLoaderTest {
    @TempDir
    Path folder;

    @Test
    void plugInsWhoseLibraryIsMissingAreNamedAllAtOnce() throws Exception {
        PluginJar.write(folder.resolve("a-at-once.jar"), NeedsItAtOnce.class);
        PluginJar.write(folder.resolve("b-for-parts.jar"), NeedsItForItsParts.class);
        Files.write(folder.resolve("c-no-jar.jar"), new byte[] {1, 2, 3});
        assertThatThrownBy(this::load)
                .isInstanceOfSatisfying(
                        PluginsException.class,
                        broken -> assertThat(broken.sentences())
                                .satisfiesExactly(
                                        first -> assertThat(first)
                                                .contains("a-at-once.jar", AbsentLibrary.class.getName()),
                                        second -> assertThat(second)
                                                .contains("b-for-parts.jar", AbsentLibrary.class.getName()),
                                        third -> assertThat(third).contains("c-no-jar.jar")));
    }

    @Test
    void aPartWhoseLibraryIsMissingWhenItIsMadeIsNamed() {
        PluginJar.write(folder.resolve("late.jar"), NeedsItWhenMade.class);
        Part part = PluginRegistry.of(load()).choose(Port.STORAGE, "late");
        assertThatThrownBy(() ->
                        part.call(() -> ((StorageFactory) part.factory()).create(Config.defaults(List.of()), null)))
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining("the storage backend \"late\" of plug-in late")
                .hasMessageContaining(AbsentLibrary.class.getName());
    }

    @Test
    void librariesOfAPluginFindItsClassesByTheThreadsContext() {
        PluginJar.write(folder.resolve("late.jar"), NeedsItWhenMade.class);
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Part part = PluginRegistry.of(load()).choose(Port.STORAGE, "late");
        ClassLoader meanwhile = part.call(() -> Thread.currentThread().getContextClassLoader());
        assertThat(meanwhile)
                .isSameAs(part.factory().getClass().getClassLoader())
                .isInstanceOf(PluginClassLoader.class);
        assertThat(Thread.currentThread().getContextClassLoader()).isSameAs(before);
    }

    private List<KvorumPlugin> load() {
        return PluginLoader.load(PluginLoaderTest.class.getClassLoader(), Optional.of(folder));
    }
}
