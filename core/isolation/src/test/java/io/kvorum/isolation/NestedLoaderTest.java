package io.kvorum.isolation;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.JarURLConnection;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NestedLoaderTest {
    @ParameterizedTest
    @ValueSource(strings = {"", "#!/bin/sh\nexec java -jar $0\n"})
    void readsAJarWithOrWithoutALaunchScript(String script, @TempDir Path directory) throws IOException {
        try (InputStream file = loader(directory, script).getResourceAsStream("a/b.txt")) {
            assertThat(Objects.requireNonNull(file).readAllBytes())
                    .asString(UTF_8)
                    .isEqualTo("content");
        }
    }

    @Test
    void seesOnlyTheSharedClassesOfTheApplication(@TempDir Path directory) throws Exception {
        NestedLoader loader = loader(directory, "");
        assertThat(loader.loadClass(Test.class.getName())).isSameAs(Test.class);
        assertThatThrownBy(() -> loader.loadClass(getClass().getName())).isInstanceOf(ClassNotFoundException.class);
    }

    @Test
    void anUnpackedJarIsReported() {
        assertThatThrownBy(() -> NestedLoader.beside(getClass(), List.of())).hasMessageContaining("do not unpack");
    }

    private NestedLoader loader(Path directory, String script) throws IOException {
        Path jar = directory.resolve("an application.jar");
        try (OutputStream file = Files.newOutputStream(jar)) {
            file.write(script.getBytes(UTF_8));
            try (JarOutputStream entries = new JarOutputStream(file)) {
                entries.putNextEntry(new JarEntry("META-INF/kvorum/server/library/a/b.txt"));
                entries.write("content".getBytes(UTF_8));
            }
        }
        JarURLConnection connection = (JarURLConnection)
                URI.create("jar:" + jar.toUri() + "!/").toURL().openConnection();
        return new NestedLoader(connection, getClass().getClassLoader(), List.of("org.junit."));
    }
}
