package io.kvorum.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.server.config.ConfigurationSources.Request;
import io.kvorum.server.config.setting.ClusterSettings;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.server.config.setting.NameRule;
import io.kvorum.server.config.setting.Setting;
import io.kvorum.server.config.setting.SettingCatalog;
import io.kvorum.server.config.setting.SettingTable;
import io.kvorum.server.config.setting.TuningSettings;
import io.kvorum.server.config.source.ConfigurationException;
import io.kvorum.server.plugin.PluginLoader;
import io.kvorum.server.plugin.PluginRegistry;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Files as people and programs write and save them (C4, C5). */
@Tag("slow")
final class ConfigFileTest {
    private static final PluginRegistry PARTS =
            PluginRegistry.of(PluginLoader.load(ConfigFileTest.class.getClassLoader(), Optional.empty()));

    @TempDir
    Path directory;

    private Configuration read(byte[] bytes) throws IOException {
        String file = Files.write(directory.resolve("etcd.conf.yml"), bytes).toString();
        return ((Request.Start) new ConfigurationSources(new String[] {"--config-file=" + file}, Map.of())
                        .read(folder -> PARTS))
                .configuration();
    }

    /** In the tests here, ⏎ ends a line and → is a tab. */
    private Configuration read(String text) throws IOException {
        return read(text.replace('⏎', '\n').replace('→', '\t').getBytes(StandardCharsets.UTF_8));
    }

    /** YAML would take most of them for something else. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "007",
                "7",
                "12e4",
                "0o17",
                "0x10",
                "0b11",
                "1_000",
                "+5",
                "1.0",
                "1.50",
                "1e3",
                ".inf",
                ".nan",
                "yes",
                "on",
                "no",
                "n",
                "True",
                "1:30",
                "190:20:30",
                "2001-12-14",
                "2001-12-14t21:59:43.10-05:00",
                "a b",
                "123456789012345678901234567890",
                "C:\\x"
            })
    void aTextIsTakenAsItIsWritten(String text) throws IOException {
        Configuration configuration = read("name: " + text + "⏎initial-cluster-token: " + text + "⏎data-dir: " + text);
        assertThat(configuration.get(MemberSettings.NAME)).isEqualTo(text);
        assertThat(configuration.get(ClusterSettings.INITIAL_CLUSTER_TOKEN)).isEqualTo(text);
        assertThat(configuration.dataDirectory()).isEqualTo(text);
        assertThat(configuration.warnings()).isEmpty();
    }

    /** Each is what etcd makes of it. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "name: m1→",
                "name: m1→# a comment",
                "NAME: m1",
                "? name⏎: m1",
                "name : m1",
                "name: !!str m1",
                "name: &n m1⏎initial-cluster-token: *n",
                "<<: {name: m1}",
                "name: m1⏎name: m1",
                "name: m1⏎---",
                "---⏎name: m1⏎...",
                "%YAML 1.1⏎---⏎name: m1",
                "{\"name\":\"m1\"}",
                "{⏎→\"name\":→\"m1\",⏎→\"pre-vote\":→true⏎}",
                "name: >⏎  m1⏎",
                "name: |⏎  m1⏎"
            })
    void oneNameHasManyForms(String text) throws IOException {
        assertThat(read(text).get(MemberSettings.NAME)).isEqualTo("m1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"name:", "name: ~", "name: null", "name: ''", "# nothing", "name: []"})
    void whatHasNoValueIsNotSet(String text) throws IOException {
        assertThat(read(text).get(MemberSettings.NAME)).isEqualTo("default");
    }

    @ParameterizedTest
    @CsvSource({
        "8589934592,8589934592",
        "8.589934592e+09,8589934592",
        "8589934592.0,8589934592",
        "1_000,1000",
        "0x10,16",
        "010,8",
        "0o10,8",
        "'''5''',5",
        "-1,-1"
    })
    void aNumberMayHaveTheFormsOfYaml(String text, long number) throws IOException {
        assertThat(read("quota-backend-bytes: " + text).get(MemberSettings.QUOTA_BACKEND_BYTES))
                .isEqualTo(number);
    }

    @ParameterizedTest
    @ValueSource(strings = {"n", "no", "No", "off", "false", "FALSE", "'false'"})
    void falseHasManyNames(String text) throws IOException {
        assertThat(read("strict-reconfig-check: " + text).get(ClusterSettings.STRICT_RECONFIG_CHECK))
                .isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"5000000000", "5e9", "'5000000000'", "5_000_000_000"})
    void timesOfEtcdAreNanoseconds(String text) throws IOException {
        assertThat(read("corrupt-check-time: " + text).get(TuningSettings.CORRUPT_CHECK_TIME))
                .hasSeconds(5);
    }

    @ParameterizedTest
    @CsvSource({"45s, 45s", "1h30m, 1h30m0s", "100us, 100us", "0, 0s", "1000000, 1ms", "45000000000, 45s"})
    void aPlausibleDurationCausesNoWarning(String text, String meaning) throws IOException {
        Configuration configuration = read("corrupt-check-time: " + text);

        assertThat(configuration.get(TuningSettings.CORRUPT_CHECK_TIME))
                .isEqualTo(TuningSettings.CORRUPT_CHECK_TIME.parse(meaning));
        assertThat(configuration.warnings()).isEmpty();
    }

    @Test
    void everyDurationTakesAUnitAndNoneTakesASmallNumberAsNanoseconds() throws IOException {
        List<Setting> durations = SettingTable.create().settings().stream()
                .filter(setting -> setting.key().type().equals("duration"))
                .toList();
        assertThat(durations).extracting(Setting::name).contains("auto-reclaim-retention", "promotion-delay");
        SettingCatalog catalog = new SettingCatalog(SettingTable.create(), PARTS);

        for (Setting setting : durations) {
            String key = setting.fileKey();
            assertThat(read(key + ": 45s").effective())
                    .anyMatch(value ->
                            value.name().equals(setting.name()) && value.text().equals("45s"));
            if (NameRule.of(setting.name(), catalog).action() == NameRule.Action.NANOSECONDS) {
                Configuration configuration = read(key + ": 45");
                assertThat(configuration.isSet(setting.key())).isFalse();
                assertThat(configuration.warnings()).singleElement().asString().contains(key, "line 1", "write 45s");
            } else {
                assertThatThrownBy(() -> read(key + ": 45")).hasMessageContainingAll(key, "line 1", "write 45s");
            }
        }
    }

    @Test
    void aDurationWithAnUnknownUnitIsRefusedWithItsLine() {
        assertThatThrownBy(() -> read("name: m1⏎auto-reclaim-retention: 45 seconds"))
                .hasMessageContainingAll("invalid value \"45 seconds\" for auto-reclaim-retention", "line 2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "x-UTF-16LE-BOM", "UTF-16"})
    void aFileMayBeSavedByAnyEditor(String charset) throws IOException {
        byte[] bytes = "\uFEFFname: mü\r\ndata-dir: x\r\n"
                .substring(charset.equals("UTF-8") ? 0 : 1)
                .getBytes(Charset.forName(charset));
        assertThat(read(bytes).get(MemberSettings.NAME)).isEqualTo("mü");
        assertThat(read(bytes).dataDirectory()).isEqualTo("x");
    }

    @Test
    void anotherCharsetIsNamed() {
        assertThatThrownBy(() -> read("name: mü".getBytes(StandardCharsets.ISO_8859_1)))
                .hasMessageEndingWith("etcd.conf.yml: it is not valid UTF-8; save it as UTF-8");
        assertThatThrownBy(() -> read("name: m1".getBytes(StandardCharsets.UTF_16LE)))
                .hasMessageContaining("UTF-16 without a byte order mark");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "name:\u00a0m1⏎data-dir: x|line 1 contains the invisible character \\u00a0",
                "name: m1⏎data-dir:\u202fx⏎pre-vote: true|line 2 contains the invisible character \\u202f",
                "name: m1⏎data-dir: x\u200b|invisible character: \"x\\u200b\" (line 2); remove it",
                "name: \u00a0m1⏎data-dir: x|invisible character: \"\\u00a0m1\" (line 1); remove it",
                "name: \u00a0|invisible character: \"\\u00a0\" (line 1); remove it",
                "name: m1⏎\u200bdata-dir: x|line 2: \\u200bdata-dir is not a known setting",
                "client-transport-security:⏎\u00a0\u00a0auto-tls: true|line 2: \\u00a0"
            })
    void anInvisibleCharacterIsRefusedWithItsLine(String text, String message) {
        assertThatThrownBy(() -> read(text)).hasMessageContaining(message);
    }

    @Test
    void anInvisibleCharacterMayBeInACommentOrASecret() throws IOException {
        Configuration configuration = read("name: m1 # a\u00a0comment⏎discovery-password: pass\u00a0");
        assertThat(configuration.get(ClusterSettings.DISCOVERY_PASSWORD)).isEqualTo("pass\u00a0");
        assertThat(configuration.warnings()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "name: m1⏎client-transport-security:⏎→cert-file: x|line 3: found character|use spaces, not tabs",
                "name:m1|it contains no settings|with a space after the colon",
                "- name: m1|it contains no settings|\"name: value\"",
                "name: a: b|line 1: mapping values are not allowed here|",
                "name: 'm1⏎|line 2: found unexpected end of stream|",
                "quota-backend-bytes: 1\u200b0|invalid value \"1\\u200b0\" for quota-backend-bytes in|must be a whole number"
            })
    void whatCannotBeReadIsToldWithItsLine(String text, String start, String end) {
        assertThatThrownBy(() -> read(text))
                .hasMessageContaining(start)
                .hasMessageContaining(end == null ? "" : end)
                .hasMessageNotContaining("Exception");
    }

    @Test
    void aRepeatedKeyAndASecondDocumentAreRefused() {
        assertThatThrownBy(() -> read("name: a⏎name: b⏎---⏎x"))
                .hasMessageContainingAll("line 2: name appears twice", "more than one YAML document");
    }

    /** As deep as one likes, and without an end. */
    @Test
    void blocksThatContainThemselvesAreNoSettings() throws IOException {
        assertThat(read("x-a: &a⏎  b: *a⏎name: m1").get(MemberSettings.NAME)).isEqualTo("m1");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"⏎  n0: http://a:1", "⏎- n0: http://a:1⏎- n1: http://b:1", "[a, {b: c}]", "[[a]]", "{a: ~}"})
    void noSettingTakesAMappingOrANestedListForAbsent(String shape) {
        List<String> keys = fileKeys();
        String file = keys.stream().map(key -> key + ": " + shape + "⏎").collect(Collectors.joining());
        int linesPerKey = shape.split("⏎", -1).length;

        assertThatThrownBy(() -> read(file))
                .hasMessageContainingAll(IntStream.range(0, keys.size())
                        .mapToObj(i -> "line " + (i * linesPerKey + 1) + ": " + keys.get(i) + " must be a value")
                        .toArray(String[]::new));
    }

    private static List<String> fileKeys() {
        return Stream.concat(
                        SettingTable.create().fileKeys().stream(),
                        PARTS.parts().stream()
                                .flatMap(part ->
                                        part.factory().configKeys().stream().map(part::settingName)))
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "client-transport-security:⏎- auto-tls: true",
                "peer-transport-security: auto-tls=true",
                "<<: text",
                "pre-vote: [true, false]",
                "listen-client-urls: a b",
                "corrupt-check-time: soon",
                "rate-limits: none"
            })
    void aValueThatIsNotUnderstoodIsRefusedWithItsLine(String text) {
        assertThatThrownBy(() -> read("name: m1⏎" + text))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining("line 2");
    }

    @Test
    void anUnknownKeyIsRefusedWhateverItsShape() {
        assertThatThrownBy(() -> read("initial_cluster:⏎- n0: http://a:1"))
                .hasMessageContaining("line 1: initial_cluster is not a known setting");
    }

    @Test
    void aSplitListItemIsReported() throws IOException {
        assertThat(read("host-whitelist: ['a, b', c]").warnings())
                .anyMatch(warning -> warning.endsWith("read as several items"));
    }
}
