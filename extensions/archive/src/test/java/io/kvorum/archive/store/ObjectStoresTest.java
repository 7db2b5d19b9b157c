package io.kvorum.archive.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.ComponentException;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ObjectStoresTest {
    @ParameterizedTest
    @CsvSource({
        "file://backup/kvorum, three slashes",
        "ftp://backup/kvorum, no installed plug-in supports",
        "s3://id:hunter2@bucket/prefix, must not contain credentials",
        "s3://id:hunter2/x@bucket/prefix, must not contain credentials",
        "s3://id:hunter2 @bucket, invalid archive URL"
    })
    void anInvalidUrlIsRefusedWithoutRepeatingIt(String url, String message) {
        assertThatThrownBy(() -> ObjectStores.open(url, Optional.empty()))
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining(message)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aProviderIsFoundInThePluginDirectory(@TempDir Path home) throws IOException {
        Path source = Files.writeString(home.resolve("Tape.java"), """
                import io.kvorum.archive.store.*;
                public class Tape implements ObjectStoreProvider {
                    public String scheme() { return "tape"; }
                    public ObjectStore open(java.net.URI url) { return new MemoryStore(); }
                }
                """);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", source.toString()))
                .isZero();
        Path plugins = Files.createDirectories(home.resolve("plugins"));
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(plugins.resolve("tape.jar")))) {
            jar.putNextEntry(new JarEntry("Tape.class"));
            Files.copy(home.resolve("Tape.class"), jar);
            jar.putNextEntry(new JarEntry("META-INF/services/" + ObjectStoreProvider.class.getName()));
            jar.write("Tape".getBytes(StandardCharsets.UTF_8));
        }
        assertThat(ObjectStores.open("tape://drive/kvorum", Optional.of(plugins)))
                .isInstanceOf(MemoryStore.class);
    }
}
