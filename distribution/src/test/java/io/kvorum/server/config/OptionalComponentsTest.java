package io.kvorum.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.server.config.ConfigurationSources.Request;
import io.kvorum.server.config.setting.SettingTable;
import io.kvorum.server.config.source.ConfigurationException;
import io.kvorum.server.plugin.Part;
import io.kvorum.server.plugin.PluginLoader;
import io.kvorum.server.plugin.PluginRegistry;
import io.kvorum.server.plugin.Port;
import io.kvorum.spi.KvorumPlugin;
import io.kvorum.spi.config.ConfigKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OptionalComponentsTest {
    private static final List<KvorumPlugin> PLUGINS =
            PluginLoader.load(OptionalComponentsTest.class.getClassLoader(), Optional.empty());
    private static final PluginRegistry ALL = PluginRegistry.of(PLUGINS);
    private static final String AUDIT = "--audit-log=audit";
    private static final String TRACING = "--enable-distributed-tracing";
    private static final String LIMITS = "--rate-limits=writes=1/s";

    @Test
    void nothingIsSelectedByDefaultOrByDefaultValues() {
        assertThat(read(ALL).parts().optional()).isEmpty();
        assertThat(interceptors(
                        "--audit-log=", TRACING + "=false", "--distributed-tracing-service-name=x", "--rate-limits="))
                .isEmpty();
    }

    @Test
    void componentsThatEnableThemselvesAreOrderedByPriority() {
        assertThat(interceptors(LIMITS, AUDIT, TRACING)).containsExactly("tracing", "audit", "rate-limit");
    }

    @Test
    void theListComesLastAndKeepsItsOrder() {
        assertThat(interceptors(LIMITS, AUDIT, TRACING, "--interceptors= audit,,tracing"))
                .containsExactly("rate-limit", "audit", "tracing");
    }

    @Test
    void mistakesAreReportedTogether() {
        assertThatThrownBy(() -> interceptors("--interceptors=audit,audit,adit", "--rate-limits=writes=1"))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll(
                        "--interceptors names \"audit\" twice",
                        "there is no interceptor named \"adit\" (--interceptors); available: audit, rate-limit, tracing");
        assertThatThrownBy(() -> interceptors("--rate-limits=writes=1"))
                .hasMessageContaining("--rate-limits: in the rule \"writes=1\", \"1\" is not a rate");
    }

    @Test
    void theFileMayListTheRules(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("kvorum.yml"), "rate-limits:\n  - user=* reads=1/s\n  - prefix=/a writes=2/m\n");

        Configuration configuration = read(ALL, "--config-file=" + file);

        assertThat(configuration.parts().optional()).map(Part::name).containsExactly("rate-limit");
        assertThat(Printout.effective(configuration)).contains("user=* reads=1/s,prefix=/a writes=2/m");
    }

    @Test
    void aBuildWithoutAuditOrTracingRefusesTheirFlags() {
        PluginRegistry without = PluginRegistry.of(PLUGINS.stream()
                .filter(plugin -> plugin.interceptorFactories().isEmpty())
                .toList());

        assertThat(read(without, "--audit-log=", TRACING + "=false").parts().optional())
                .isEmpty();
        assertThatThrownBy(() -> read(without, AUDIT, TRACING))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll(
                        "--audit-log needs the interceptor \"audit\"",
                        "add io.kvorum:kvorum-audit",
                        "--enable-distributed-tracing needs the interceptor \"tracing\"");
    }

    @Test
    void settingsSharedWithTheServerHaveItsDefaults() {
        SettingTable table = SettingTable.create();
        for (String name : List.of("audit", "tracing")) {
            for (ConfigKey<?> key : ALL.choose(Port.INTERCEPTOR, name).factory().configKeys()) {
                assertThat(key.defaultValue())
                        .as(key.name())
                        .isEqualTo(table.find(key.name()).orElseThrow().key().defaultValue());
            }
        }
    }

    private static List<String> interceptors(String... flags) {
        return read(ALL, flags).parts().of(Port.INTERCEPTOR).stream()
                .map(Part::name)
                .toList();
    }

    private static Configuration read(PluginRegistry registry, String... flags) {
        return ((Request.Start) new ConfigurationSources(flags, Map.of()).read(folder -> registry)).configuration();
    }
}
