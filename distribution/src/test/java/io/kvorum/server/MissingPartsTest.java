package io.kvorum.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kvorum.server.plugin.PluginLoader;
import io.kvorum.spi.KvorumPlugin;
import java.io.File;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A program that depends on {@code kvorum-distribution} alone, as its name invites to. */
final class MissingPartsTest {
    @Test
    void theStartSaysWhichDependencyBringsTheParts() throws Exception {
        try (URLClassLoader program =
                new URLClassLoader(classPathWithoutParts(), ClassLoader.getPlatformClassLoader())) {
            Object builder = program.loadClass(Kvorum.class.getName())
                    .getMethod("embedded")
                    .invoke(null);
            Throwable failure =
                    catchThrowable(() -> builder.getClass().getMethod("start").invoke(builder));
            assertThat(failure.getCause())
                    .hasMessageContaining("the server but no plug-ins")
                    .hasMessageContaining("io.kvorum:kvorum-embedded");
        }
    }

    private static URL[] classPathWithoutParts() throws MalformedURLException {
        List<String> parts = new ArrayList<>();
        for (KvorumPlugin plugin : PluginLoader.load(MissingPartsTest.class.getClassLoader(), Optional.empty())) {
            parts.add(placeOf(plugin.getClass()));
        }
        assertThat(parts).hasSizeGreaterThan(1);
        List<URL> others = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator)) {
            URL place = Path.of(entry).toUri().toURL();
            if (!parts.contains(place.toString())) {
                others.add(place);
            }
        }
        return others.toArray(URL[]::new);
    }

    private static String placeOf(Class<?> type) {
        return type.getProtectionDomain().getCodeSource().getLocation().toString();
    }
}
