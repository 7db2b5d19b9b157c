package io.kvorum.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.server.config.ConfigurationSources.Request;
import io.kvorum.server.config.setting.ClusterSettings;
import io.kvorum.server.config.setting.LogSettings;
import io.kvorum.server.config.setting.MemberSettings;
import io.kvorum.server.config.setting.SettingTable;
import io.kvorum.server.plugin.Part;
import io.kvorum.server.plugin.PluginLoader;
import io.kvorum.server.plugin.PluginRegistry;
import io.kvorum.spi.config.ConfigKey;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Flags, variables and files that were written for etcd, and start it. */
final class SettingsAsPeopleHaveThemTest {
    private static final PluginRegistry PARTS =
            PluginRegistry.of(PluginLoader.load(SettingsAsPeopleHaveThemTest.class.getClassLoader(), Optional.empty()));

    @TempDir
    Path directory;

    private static Configuration read(Map<String, String> environment, String... flags) {
        return ((Request.Start) new ConfigurationSources(flags, environment).read(folder -> PARTS)).configuration();
    }

    private static Configuration read(String... flags) {
        return read(Map.of(), flags);
    }

    private Configuration readFile(String text) throws IOException {
        return read("--config-file=" + Files.writeString(directory.resolve("etcd.conf.yml"), text));
    }

    private static String effective(Configuration configuration, String name) {
        return configuration.effective().stream()
                .filter(setting -> setting.name().equals(name))
                .map(setting -> setting.text() + " (" + setting.origin() + ")")
                .findFirst()
                .orElseThrow();
    }

    /** The keys and values of the file that etcd ships as an example, which roles and charts fill in. */
    @Test
    void c5_theFileThatComesWithEtcdIsTaken() throws IOException {
        Configuration configuration = readFile("""
            name: 'default'
            data-dir:
            wal-dir:
            snapshot-count: 10000
            heartbeat-interval: 100
            election-timeout: 1000
            quota-backend-bytes: 0
            listen-peer-urls: http://localhost:2380
            listen-client-urls: http://localhost:2379
            max-snapshots: 5
            max-wals: 5
            cors:
            initial-advertise-peer-urls: http://localhost:2380
            advertise-client-urls: http://localhost:2379
            discovery:
            discovery-fallback: 'proxy'
            discovery-proxy:
            discovery-srv:
            initial-cluster:
            initial-cluster-token: 'etcd-cluster'
            initial-cluster-state: 'new'
            strict-reconfig-check: false
            enable-pprof: true
            proxy: 'off'
            proxy-failure-wait: 5000
            proxy-read-timeout: 0
            client-transport-security: {cert-file: , key-file: '', client-cert-auth: false, auto-tls: false}
            peer-transport-security: {cert-file: , key-file: , client-cert-auth: false, allowed-cn: [], auto-tls: false}
            self-signed-cert-validity: 2
            log-level: debug
            logger: zap
            log-outputs: [stderr]
            force-new-cluster: false
            auto-compaction-mode: periodic
            cipher-suites: [TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256, TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384]
            tls-min-version: 'TLS1.2'
            tls-max-version: 'TLS1.3'
            """);
        assertThat(configuration.get(LogSettings.LOG_LEVEL)).isEqualTo("debug");
        assertThat(configuration.dataDirectory()).isEqualTo("default.etcd");
        assertThat(configuration.warnings())
                .anyMatch(warning -> warning.endsWith("proxy-failure-wait is no longer supported and is ignored"));
    }

    @Test
    void c5_aFileMayLeaveOutWhatIsAdvertisedAndWriteLargeNumbersAsHelmDoes() throws IOException {
        Configuration configuration =
                readFile("listen-client-urls: http://127.0.0.1:1\nquota-backend-bytes: 8.589934592e+09\n");
        assertThat(configuration.get(ClusterSettings.ADVERTISE_CLIENT_URLS).urls())
                .containsExactly("http://localhost:2379");
        assertThat(configuration.get(MemberSettings.QUOTA_BACKEND_BYTES)).isEqualTo(8L << 30);
    }

    @Test
    void c40_flagsThatATemplateLeftEmptyAskForNothing() {
        assertThat(read(
                                "--initial-cluster=default=http://localhost:2380",
                                "--discovery-srv=",
                                "--discovery-token=",
                                "--discovery-endpoints=",
                                "--log-level=",
                                "--cert-file=")
                        .initialCluster())
                .isEqualTo("default=http://localhost:2380");
    }

    @ParameterizedTest
    @CsvSource({"INFO,info", "Warn,warn", "DEBUG,debug", "dpanic,dpanic", "'',info"})
    void levelsOfTheLogAreWrittenInAnyLetters(String given, String level) {
        assertThat(read("--log-level=" + given).get(LogSettings.LOG_LEVEL)).isEqualTo(level);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--memory-mlock",
                "--socket-reuse-port",
                "--bootstrap-defrag-threshold-megabytes=100",
                "--enable-log-rotation"
            })
    void whatHarmsNobodyWhenItIsMissingGivesAWarning(String flag) {
        assertThat(read(flag).warnings())
                .singleElement()
                .satisfies(warning ->
                        assertThat(warning).startsWith(flag.split("=")[0] + "=").contains(" has no effect: "));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--tls-min-version=TLS1.3",
                "--tls-max-version=TLS1.3",
                "--cipher-suites=TLS_AES_128_GCM_SHA256",
                "--self-signed-cert-validity=10",
                "--socket-reuse-address",
                "--peer-skip-client-san-verification",
                "--unsafe-no-fsync",
                "--max-concurrent-streams=0",
                "--log-outputs=systemd/journal"
            })
    void whatHasNothingToDoHereIsTakenSilently(String flag) {
        assertThat(read(flag).warnings()).isEmpty();
    }

    /** Each is taken by etcd, and counts there as here. */
    @ParameterizedTest
    @CsvSource({
        "watch-progress-notify-interval,50ms,100ms",
        "watch-progress-notify-interval,-1s,0s",
        "auth-token-ttl,0,300",
        "bcrypt-cost,3,10",
        "bcrypt-cost,32,10",
        "snapshot-count,0,10000",
        "snapshot-catchup-entries,0,5000",
        "snapshot-count,18446744073709551615,1000000000",
        "compaction-batch-limit,-1,0",
        "self-signed-cert-validity,0,1",
        "downgrade-check-time,0s,5s",
        "distributed-tracing-sampling-rate,-1,0",
        "max-txn-ops,4294967295,1048576",
        "discovery-request-timeout,0s,5s"
    })
    void aValueThatIsOfNoUseCountsAsTheNearestThatIs(String name, String given, String counts) {
        Configuration configuration = read("--" + name + "=" + given);
        assertThat(effective(configuration, name)).isEqualTo(counts + " (flag --" + name + ")");
        assertThat(configuration.warnings())
                .singleElement()
                .asString()
                .startsWith("--" + name + "=" + given + " (flag --" + name + ") is treated as " + counts + ": ");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--max-learners=0",
                "--max-txn-ops=0",
                "--max-txn-ops=0x80",
                "--grpc-keepalive-min-time=0s",
                "--grpc-keepalive-interval=-1s",
                "--grpc-keepalive-timeout=0s",
                "--discovery-keepalive-time=0s",
                "--corrupt-check-time=0",
                "--warning-apply-duration=-1s",
                "--distributed-tracing-sampling-rate=2000000"
            })
    void lowAndOddValuesAreTakenAsInEtcd(String flag) {
        assertThat(read(flag).warnings()).isEmpty();
    }

    @Test
    void aRateOfTracesCountsOnlyWhereThereAreTraces() {
        assertThatThrownBy(() -> read("--enable-distributed-tracing", "--distributed-tracing-sampling-rate=1000001"))
                .hasMessage("--distributed-tracing-sampling-rate must be at most 1000000");
    }

    /** Whoever sets one of these believes that something protects him. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "--client-cert-auth",
                "--client-cert-allowed-cn=alice",
                "--client-cert-allowed-hostname=alice.example",
                "--peer-client-cert-auth",
                "--peer-cert-allowed-cn=m1",
                "--peer-cert-allowed-hostname=m1.example"
            })
    void aRestrictionWithoutTlsIsRefused(String flag) {
        assertThatThrownBy(() -> read(flag, "--listen-peer-urls=http://10.0.0.1:2380"))
                .hasMessageStartingWith(flag.split("=")[0] + " applies to no listener");
    }

    @ParameterizedTest
    @ValueSource(strings = {"--auto-tls", "--peer-auto-tls"})
    void whatWouldProtectWithTlsAloneGivesAWarning(String flag) {
        assertThat(read(flag).warnings())
                .singleElement()
                .satisfies(warning ->
                        assertThat(warning).startsWith("scheme is HTTP; ignoring " + flag.split("=")[0] + " for"));
    }

    /** Units of 32 and 100 MiB, as guides for Kubernetes, Milvus and PD have them. */
    @ParameterizedTest
    @ValueSource(longs = {33_554_432, 104_857_600, 157_286_400})
    void logAndMessagesMakeRoomForLargeRequests(long bytes) {
        Configuration configuration = read("--max-request-bytes=" + bytes);
        long record = RequestSizes.recordBytes(bytes);
        assertThat(valueOf(configuration, "wal-chronicle-segment-bytes")).isBetween(4 * record, 4 * record + (2 << 20));
        assertThat(valueOf(configuration, "peer-transport-grpc-message-bytes-max"))
                .isEqualTo(Math.max(64L << 20, record));
        assertThat(effective(configuration, "wal-chronicle-segment-bytes"))
                .endsWith("(default, derived from --max-request-bytes)");
        assertThat(valueOf(read("--max-request-bytes=" + bytes, "--wal=memory"), "wal-memory-bytes-max"))
                .isEqualTo(Math.max(512L << 20, 4 * record));
    }

    /** What the part is told, which is what the printed settings say. */
    private static long valueOf(Configuration configuration, String name) {
        for (Part part : PARTS.parts()) {
            for (ConfigKey<?> key : part.factory().configKeys()) {
                if (part.settingName(key).equals(name)) {
                    Object value = configuration.of(part).get(key);
                    assertThat(effective(configuration, name)).startsWith(value + " (");
                    return (Long) value;
                }
            }
        }
        throw new AssertionError("no setting " + name);
    }

    @Test
    void whatWasSetTooLowIsToldByItsFlagTogetherWithEverythingElse() {
        assertThatThrownBy(() -> read(
                        "--max-request-bytes=33554432",
                        "--wal-chronicle-segment-bytes=64m",
                        "--peer-transport-grpc-message-bytes-max=2m",
                        "--heartbeat-interval=0"))
                .hasMessageContaining("--wal-chronicle-segment-bytes=67108864 is too small for --max-request-bytes")
                .hasMessageContaining(
                        "--peer-transport-grpc-message-bytes-max=2097152 is too small for --max-request-bytes")
                .hasMessageContaining("--heartbeat-interval must be >0");
        assertThatThrownBy(() -> read("--max-request-bytes=1073741824"))
                .hasMessageContaining(
                        "--max-request-bytes=1073741824 is too large for the write-ahead log \"chronicle\":"
                                + " --wal-chronicle-segment-bytes would have to be ")
                .hasMessageContaining(", but it must be between 8388608 and 1073741824 bytes");
    }

    /** A setting that stands in the server's table and in a part takes the same values in both, and 0 as etcd means it. */
    @Test
    void aSettingThatIsDeclaredTwiceHasOneDefault() {
        SettingTable table = SettingTable.create();
        for (Part part : PARTS.parts()) {
            for (ConfigKey<?> key : part.factory().configKeys()) {
                table.find(part.settingName(key))
                        .ifPresent(setting -> assertThat(text(setting.key()))
                                .as(setting.name())
                                .isEqualTo(text(key)));
            }
        }
    }

    private static <T> String text(ConfigKey<T> key) {
        return key.defaultValue().map(key::format).orElseThrow();
    }
}
