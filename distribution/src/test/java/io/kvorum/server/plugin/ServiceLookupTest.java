package io.kvorum.server.plugin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.archive.store.ObjectStoreProvider;
import io.kvorum.archive.store.ObjectStores;
import io.kvorum.spi.ComponentException;
import io.kvorum.spi.ServiceLookup;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ServiceLookupTest {
    @TempDir
    Path home;

    @Test
    void anObjectStoreIsLoadedLikeAnyOtherPlugin() throws IOException {
        ServiceLookup lookup = install("Tape");
        assertThatThrownBy(() -> ObjectStores.open("tape://drive/kvorum", () -> lookup))
                .hasMessage("invalid archive URL: no tape in drive");
        ClassLoader loader =
                lookup.find(ObjectStoreProvider.class).get(0).getClass().getClassLoader();
        assertThat(loader).isInstanceOf(PluginClassLoader.class);
        assertThatThrownBy(() -> loader.loadClass("io.kvorum.archive.ArchivePlugin"))
                .isInstanceOf(ClassNotFoundException.class);
    }

    @Test
    void aBrokenImplementationIsReportedWithItsJar() throws IOException {
        ServiceLookup lookup = install("Misspelled");
        assertThatThrownBy(() -> lookup.find(ObjectStoreProvider.class))
                .isInstanceOf(ComponentException.class)
                .hasMessageContainingAll("tape.jar", "Misspelled");
    }

    private ServiceLookup install(String declared) throws IOException {
        Path source = Files.writeString(home.resolve("Tape.java"), """
                import io.kvorum.archive.store.*;
                public class Tape implements ObjectStoreProvider {
                    public String scheme() { return "tape"; }
                    public ObjectStore open(java.net.URI url) { throw new IllegalArgumentException("no tape in " + url.getHost()); }
                }
                """);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        Path plugins = Files.createDirectories(home.resolve("plugins"));
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(plugins.resolve("tape.jar")))) {
            jar.putNextEntry(new JarEntry("Tape.class"));
            Files.copy(home.resolve("Tape.class"), jar);
            jar.putNextEntry(new JarEntry("META-INF/services/" + ObjectStoreProvider.class.getName()));
            jar.write(declared.getBytes(StandardCharsets.UTF_8));
        }
        return InstalledPlugins.services(Optional.of(plugins));
    }
}
