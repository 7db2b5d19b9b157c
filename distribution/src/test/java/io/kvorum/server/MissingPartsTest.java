package io.kvorum.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kvorum.server.plugin.PluginLoader;
import io.kvorum.spi.KvorumPlugin;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** All classes come from one place, where one plug-in's service file has overwritten the others. */
    @ParameterizedTest
    @ValueSource(strings = {"audit", "memory", "consensus-raft"})
    void inAFatJarTheStartNamesTheServiceFiles(String survivor) throws Exception {
        ClassLoader source = getClass().getClassLoader();
        ClassLoader fatJar = new ClassLoader(ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                try (InputStream file = source.getResourceAsStream(name.replace('.', '/') + ".class")) {
                    if (file == null) {
                        throw new ClassNotFoundException(name);
                    }
                    byte[] code = file.readAllBytes();
                    return defineClass(name, code, 0, code.length, Kvorum.class.getProtectionDomain());
                } catch (IOException unreadable) {
                    throw new ClassNotFoundException(name, unreadable);
                }
            }

            @Override
            protected Enumeration<URL> findResources(String name) {
                return Collections.enumeration(source.resources(name)
                        .filter(url -> url.toString().matches(".*[/-]" + survivor + "/.*"))
                        .toList());
            }
        };
        Object builder =
                fatJar.loadClass(Kvorum.class.getName()).getMethod("embedded").invoke(null);

        assertThat(catchThrowable(() -> builder.getClass().getMethod("start").invoke(builder)))
                .cause()
                .hasMessageContaining("merge the files in META-INF/services");
    }
}
