package io.kvorum.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.server.config.ConfigurationSources.Request;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.server.config.setting.TuningSettings;
import io.kvorum.server.config.source.ConfigurationException;
import io.kvorum.server.plugin.PluginLoader;
import io.kvorum.server.plugin.PluginRegistry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A setting stops the start only if ignoring it would lose data, give a wrong result or drop a restriction. */
final class PublishedSettingsTest {
    private static final PluginRegistry PARTS =
            PluginRegistry.of(PluginLoader.load(PublishedSettingsTest.class.getClassLoader(), Optional.empty()));

    @TempDir
    Path directory;

    /** Takes flags and variables, separated by spaces. */
    private static Configuration start(String words) {
        Map<String, String> environment = new HashMap<>();
        List<String> flags = new ArrayList<>();
        for (String word : words.split(" ")) {
            if (Character.isUpperCase(word.charAt(0))) {
                environment.put(word.split("=", 2)[0], word.split("=", 2)[1]);
            } else {
                flags.add(word);
            }
        }
        return ((Request.Start) new ConfigurationSources(flags.toArray(String[]::new), environment).read(path -> PARTS))
                .configuration();
    }

    /** Returns the flag that names a file with this text. ⏎ ends a line, and → is a tab. */
    private String file(String text) throws IOException {
        return "--config-file="
                + Files.writeString(
                        directory.resolve("k.yml"), text.replace('⏎', '\n').replace('→', '\t'));
    }

    /** The names of etcd 3.3 to 3.6 that 3.7 lacks, other than those that only gained or lost the prefix "experimental-". */
    @ParameterizedTest
    @CsvSource({
        "debug,true",
        "discovery,https://discovery.example/1",
        "discovery-fallback,proxy",
        "discovery-proxy,http://proxy.example:3128",
        "experimental-enable-v2v3,/v2",
        "experimental-initial-corrupt-check,true",
        "experimental-snapshot-catch-up-entries,100",
        "log-output,stdout",
        "log-package-levels,etcdmain=DEBUG",
        "logger,capnslog",
        "next-cluster-version-compatible,true",
        "proxy,on",
        "proxy-dial-timeout,1000",
        "proxy-failure-wait,5000",
        "proxy-read-timeout,0",
        "proxy-refresh-interval,30000",
        "proxy-write-timeout,5000"
    })
    void aNameOfAnEarlierEtcdIsAcceptedFromEverySource(String name, String value) throws IOException {
        String variable = "ETCD_" + name.toUpperCase(Locale.ROOT).replace('-', '_');
        for (String source : List.of("--" + name + "=" + value, variable + "=" + value, file(name + ": " + value))) {
            assertThat(start(source + " --name=m1").get(MemberSettings.NAME)).isEqualTo("m1");
        }
    }

    @Test
    void theFlagsOfEtcd35TakeEffect() {
        Configuration configuration = start("--experimental-initial-corrupt-check --debug --log-package-levels a=b"
                + " --experimental-watch-progress-notify-interval 5s");

        assertThat(configuration.get(TuningSettings.FEATURE_GATES)).hasToString("InitialCorruptCheck=true");
        assertThat(configuration.get(TuningSettings.WATCH_PROGRESS_NOTIFY_INTERVAL))
                .hasSeconds(5);
        assertThat(configuration.warnings()).hasSize(2);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "discovery: \"\"",
                "key-of-another-program: ''",
                "backend-batch-interval: 100",
                "client-transport-security: {skip-client-san-verification: true}",
                "discovery-config: {client: {max-request-bytes: 1, max-recv-bytes: 1, secure: {server-name: a}, auth: {token: a}}}",
                "grpc-additional-server-options: [a]",
                "peer-transport-security: {client-cert-auth: true}",
                "peer-client-cert-auth: true⏎listen-peer-urls: http://127.0.0.1:2380,http://[::1]:2380",
                "data-dir:→x",
                "data-dir: 'x'→⏎wal-dir: \"y\"→# a comment",
                "→⏎data-dir: x⏎→",
                "discovery-password: ${PASSWORD}"
            })
    void aHarmlessFileIsAccepted(String text) throws IOException {
        assertThat(start(file("name: m1⏎" + text)).get(MemberSettings.NAME)).isEqualTo("m1");
    }

    @Test
    void anImplausibleDurationOfEtcdLeavesTheDefault() throws IOException {
        Configuration configuration = start(file("compact-hash-check-time: 45"));

        assertThat(configuration.get(TuningSettings.COMPACT_HASH_CHECK_TIME)).hasMinutes(1);
        assertThat(configuration.warnings()).singleElement().asString().contains("line 1", "write 45s");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ETCD_CLIENT_CERT_PATH=/etc/ssl/client.pem",
                "ETCD_DISCOVERY_URL=https://discovery.example/1",
                "ETCD_MAX_WAIT=60",
                "ETCD_ENABLE_HA=true"
            })
    void aVariableOfAnotherProgramGetsNoAdvice(String variable) {
        assertThat(start(variable).warnings())
                .containsExactly("unrecognized environment variable " + variable.split("=")[0]);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "ETCD_CERTFILE=a ETCD_KEYFILE=b",
                "ETCD_ENABLE_V3=true",
                "ETCD_MAX_WAL=5",
                "ETCD_DATA_DIR_1=a",
                "ETCD_CLIENT_CERT_AUT=false",
                "ETCD_CONFIG=/etc/etcd/etcd.conf",
                "ETCD_CA_FILE=a ETCD_PEER_CA_FILE=a",
                "ETCD_PROXY=http://proxy.example:3128"
            })
    void aResemblanceDoesNotStopTheStart(String words) {
        assertThat(start(words).warnings()).isNotEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ETCD_CA_FILE=a --auto-tls --listen-client-http-urls=https://127.0.0.1:1|use --trusted-ca-file",
                "ETCD_PEER_CA_FILE=a --peer-auto-tls --listen-peer-urls=https://127.0.0.1:1|use --peer-trusted-ca-file",
                "ETCD_INITIAL_CLUSTR=a=http://a:1|use --initial-cluster",
                "KVORUM_RATE_LIMIT=writes=1/s|use --rate-limits",
                "--peer-client-cert-auth --listen-peer-urls=http://localhost:1,http://10.0.0.1:1|applies to no listener",
                "--client-cert-auth --auto-tls --listen-metrics-urls=https://127.0.0.1:3|--client-cert-auth applies to no listener"
            })
    void aLostRestrictionStopsTheStart(String words, String message) {
        assertThatThrownBy(() -> start(words))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "⏎", " \r⏎→", "\uFEFF"})
    void anEmptyFileIsRefused(String text) {
        assertThatThrownBy(() -> start(file(text))).hasMessageContaining("k.yml: it is empty");
    }

    @ParameterizedTest
    @ValueSource(strings = {"auth-root-password-file:", "auth-root-password-file: ''", "auth-root-password-file: ~"})
    void anEmptyRootPasswordInTheFileIsRefusedUnlessAnotherSourceHasOne(String text) throws IOException {
        String flag = file(text);

        assertThatThrownBy(() -> start(flag)).hasMessageContaining("--auth-root-password-file (file ");
        assertThat(start(flag + " ETCD_ROOT_PASSWORD=secret").warnings()).isEmpty();
        assertThat(start(flag + " --auth-root-password-file=a").warnings()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--auth-root-password-file=",
                "KVORUM_AUTH_ROOT_PASSWORD_FILE=",
                "ETCD_ROOT_PASSWORD=",
                "ETCD_ROOT_PASSWORD=\r ALLOW_NONE_AUTHENTICATION=no"
            })
    void anEmptyRootPasswordIsRefused(String words) {
        assertThatThrownBy(() -> start(words)).hasMessageContaining("is empty");
    }

    @Test
    void anEmptyVariableDoesNotHideTheRootPassword() throws IOException {
        assertThat(Printout.effective(start(file("auth-root-password-file: a") + " ETCD_AUTH_ROOT_PASSWORD_FILE=")))
                .contains("auth-root-password-file: a ");
    }

    @Test
    void theVariablesOfBitnamisImageSetTheRootPassword() {
        assertThat(Printout.effective(start("ETCD_ROOT_PASSWORD=hunter2")))
                .containsPattern("auth-root-password: \\*+ +# variable ETCD_ROOT_PASSWORD")
                .doesNotContain("hunter2");
        assertThat(Printout.effective(start("ETCD_ROOT_PASSWORD_FILE=a"))).contains("auth-root-password-file: a ");
        assertThat(start("ETCD_ROOT_PASSWORD= ALLOW_NONE_AUTHENTICATION=yes").warnings())
                .isEmpty();
    }

    @Test
    void aMappingThatMergesItselfIsRefused() {
        assertThatThrownBy(() -> start(file("name: m1⏎x-a: &a {<<: *a}"))).hasMessageContaining("line 2");
    }

    @Test
    void theNullDeviceAsksForNoSettings() {
        assertThat(start("--config-file=/dev/null --name=m1").get(MemberSettings.NAME))
                .isEqualTo("m1");
    }

    @ParameterizedTest
    @ValueSource(chars = {0x85, 0x2028, 0x2029})
    void aLineBreakOfYaml11EndsACommentAndAValue(char lineBreak) throws IOException {
        assertThat(start(file("# a comment" + lineBreak + "name: m1" + lineBreak))
                        .get(MemberSettings.NAME))
                .isEqualTo("m1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"[", "{a: "})
    void endlessNestingIsRefusedWithItsLine(String opening) {
        assertThatThrownBy(() -> start(file("name: m1⏎x-a: " + opening.repeat(20_000))))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("line 2: it is nested too deeply");
    }

    @Test
    void manyBlocksSideBySideAreRead() throws IOException {
        assertThat(start(file("x-a: [" + "{a: [b]},".repeat(100) + "]⏎name: m1"))
                        .get(MemberSettings.NAME))
                .isEqualTo("m1");
    }

    @Test
    void aRepeatedKeyIsReportedOnce() {
        assertThatThrownBy(() -> start(file("name: a⏎name: b")))
                .isInstanceOfSatisfying(
                        ConfigurationException.class,
                        refusal -> assertThat(refusal.problems()).hasSize(1));
    }

    @Test
    void theValueOfAnIgnoredNameIsNeitherCheckedNorShown() throws IOException {
        String token = file("discovery-config: {client: {auth: {token: 'hunter2\u200b'}}}");

        assertThat(start(token + " ETCD_DEBUG=true\u00a0").warnings())
                .hasSize(2)
                .noneMatch(warning -> warning.contains("hunter2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"--root-password=hunter2", "--discovery=https://discovery.example/1", "--proxy=on"})
    void aFormerFlagIsNotTakenAsAMissingValue(String flag) {
        assertThatThrownBy(() -> start("--name " + flag)).hasMessageContaining("flag needs an argument: --name");
    }

    @Test
    void thePasswordAfterAMistypedDashIsNotShown() {
        assertThatThrownBy(() -> start("\u2014root-password hunter2"))
                .hasMessageContaining("long dash")
                .hasMessageNotContaining("hunter2");
    }
}
