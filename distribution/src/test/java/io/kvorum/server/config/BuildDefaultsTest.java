package io.kvorum.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.server.config.ConfigurationSources.Request;
import io.kvorum.server.config.source.ConfigurationException;
import io.kvorum.server.plugin.InstalledPlugins;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BuildDefaultsTest {
    @TempDir
    Path home;

    private BuildDefaults defaults(String yaml) throws IOException {
        Files.writeString(Files.createDirectories(home.resolve("conf")).resolve("defaults.yml"), yaml);
        return BuildDefaults.of(Optional.of(home));
    }

    private static Request read(BuildDefaults defaults, Map<String, String> environment, String... flags) {
        return new ConfigurationSources(flags, environment).with(defaults).read(InstalledPlugins::registry);
    }

    private static String printed(BuildDefaults defaults, Map<String, String> environment, String... flags) {
        Request.Start start = (Request.Start) read(defaults, environment, flags);
        return Printout.effective(start.configuration()).replaceAll(" +", " ");
    }

    @Test
    void theFileVariablesAndFlagsOverrideBuildDefaults() throws IOException {
        BuildDefaults defaults = defaults("storage: memory\nname: build\nmax-txn-ops: 1\nlog-level: error");
        Path file = Files.writeString(home.resolve("member.yml"), "name: file");

        assertThat(printed(defaults, Map.of("ETCD_MAX_TXN_OPS", "2"), "--config-file=" + file, "--log-level=warn"))
                .contains(
                        "storage: memory # default of this build",
                        "name: file # file",
                        "max-txn-ops: 2 # variable",
                        "log-level: warn # flag");
    }

    @Test
    void helpShowsBuildDefaults() throws IOException {
        Request.Help help =
                (Request.Help) read(defaults("storage: memory\nwal-file-preallocate: false"), Map.of(), "--help");

        assertThat(help.text()).contains("--storage 'memory'\n", "--wal-file-preallocate 'false'\n");
    }

    @Test
    void helpHidesSecrets() throws IOException {
        Request.Help help = (Request.Help) read(defaults("join-secret: swordfish"), Map.of(), "--help");

        assertThat(help.text()).contains("--join-secret '******'").doesNotContain("swordfish");
    }

    @Test
    void aSecretThatIsNotSetIsShownAsEmpty() throws IOException {
        BuildDefaults defaults = defaults("name: build");

        assertThat(((Request.Help) read(defaults, Map.of(), "--help")).text()).contains("--join-secret ''\n");
        assertThat(printed(defaults, Map.of(), "--discovery-password=swordfish"))
                .contains("join-secret: '' # default", "discovery-password: ******");
    }

    @Test
    void defaultsForAPluginThatIsNotSelectedAreIgnored() throws IOException {
        BuildDefaults defaults = defaults("wal: file\nwal-file-preallocate: false\npeer-transport: grpc");

        assertThat(printed(defaults, Map.of(), "--wal=memory")).contains("wal: memory # flag");
        assertThat(printed(defaults, Map.of(), "--consensus=single")).contains("consensus: single # flag");
    }

    @Test
    void temporaryMembersGetOnlyTheRequiredPlugins() throws IOException {
        BuildDefaults defaults = defaults("storage: memory\nwal-dir: /var/wal\nexporters: missing");

        assertThat(printed(defaults.requiredPluginsOnly(), Map.of()))
                .contains("storage: memory #", "wal-dir: '' #", "exporters: '' #");
    }

    @Test
    void offlineToolsGetTheSettingsOfTheStorageAndTheLogButNotOfTheMember() throws IOException {
        BuildDefaults defaults = defaults("""
                wal: file
                wal-file-segment-bytes: 8388608
                max-request-bytes: 65536
                storage-mapdb-value-file-threshold-bytes: 0
                wal-dir: /var/wal
                exporters: missing
                rate-limits: user=* writes=2/h
                """);

        assertThat(printed(defaults.forOfflineTools(), Map.of()))
                .contains("wal-file-segment-bytes: 8388608 #", "storage-mapdb-value-file-threshold-bytes: 0 #")
                .contains("max-request-bytes: 65536 #", "wal-dir: '' #", "exporters: '' #")
                .doesNotContain("writes=2/h");
    }

    @Test
    void anInvalidDefaultNamesTheSettingAndTheFile() throws IOException {
        BuildDefaults defaults = defaults("max-txn-ops: many");

        assertThatThrownBy(() -> read(defaults, Map.of()))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("\"many\" for max-txn-ops in " + home.resolve("conf/defaults.yml"));
    }

    @Test
    void anInaccessibleFileIsAnError() throws IOException {
        Path file = Files.createDirectory(home.resolve("conf")).resolve("defaults.yml");
        Files.createSymbolicLink(file, file);

        assertThatThrownBy(() -> read(BuildDefaults.of(Optional.of(home)), Map.of()))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(file.toString());
    }
}
