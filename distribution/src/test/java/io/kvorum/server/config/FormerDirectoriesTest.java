package io.kvorum.server.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.server.config.ConfigurationSources.Request;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.server.plugin.PluginLoader;
import io.kvorum.server.plugin.PluginRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Data is found where an earlier release put it, though its name is read in another way now. */
final class FormerDirectoriesTest {
    private static final PluginRegistry PARTS =
            PluginRegistry.of(PluginLoader.load(FormerDirectoriesTest.class.getClassLoader(), Optional.empty()));

    @TempDir
    Path directory;

    private static Configuration read(Map<String, String> environment, String... flags) {
        return ((Request.Start) new ConfigurationSources(flags, environment).read(folder -> PARTS)).configuration();
    }

    @Test
    void carriageReturnsWereAPartOfNames() throws IOException {
        Map<String, String> environment = Map.of(
                "ETCD_DATA_DIR", directory.resolve("data") + "\r", "ETCD_WAL_DIR", directory.resolve("log") + "\r");
        assertThat(read(environment).dataDirectory()).isEqualTo(directory + "/data");

        Files.createDirectory(directory.resolve("data\r"));
        Files.createDirectory(directory.resolve("log\r"));
        Configuration former = read(environment);
        assertThat(former.dataDirectory()).isEqualTo(directory + "/data\r");
        assertThat(former.get(MemberSettings.WAL_DIR)).isEqualTo(directory + "/log\r");
        assertThat(former.warnings())
                .anyMatch(warning -> warning.endsWith("rename the directory to \"" + directory + "/data\""));

        Files.createDirectory(directory.resolve("data"));
        assertThat(read(environment).dataDirectory()).isEqualTo(directory + "/data");
    }

    /** In the working directory, where a member without --data-dir has its data. */
    @Test
    void namesWereNumbers() throws IOException {
        Path file = Files.writeString(directory.resolve("etcd.conf.yml"), "name: 00770077\n");
        Path former = Files.createDirectory(Path.of("258111.etcd"));
        try {
            assertThat(read(Map.of(), "--config-file=" + file).dataDirectory()).isEqualTo("258111.etcd");
        } finally {
            Files.delete(former);
        }
        assertThat(read(Map.of(), "--config-file=" + file).dataDirectory()).isEqualTo("00770077.etcd");
    }
}
