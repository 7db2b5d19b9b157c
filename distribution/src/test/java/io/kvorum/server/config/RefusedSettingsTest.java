package io.kvorum.server.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.server.config.ConfigurationSources.Request;
import io.kvorum.server.config.setting.FeatureGate;
import io.kvorum.server.config.setting.TransportSecurity;
import io.kvorum.server.config.setting.TuningSettings;
import io.kvorum.server.config.source.ConfigurationException;
import io.kvorum.server.config.source.Secrets;
import io.kvorum.server.plugin.PluginLoader;
import io.kvorum.server.plugin.PluginRegistry;
import io.kvorum.spi.config.ConfigKey;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A setting whose loss would cost data or a restriction takes effect or stops the start, and no message shows a secret. */
final class RefusedSettingsTest {
    private static final PluginRegistry PARTS =
            PluginRegistry.of(PluginLoader.load(RefusedSettingsTest.class.getClassLoader(), Optional.empty()));

    private static final String CLIENT_TLS =
            "listen-client-urls: https://127.0.0.1:1⏎cert-file: DIR/own.pem⏎key-file: DIR/key.pem⏎";
    private static final String PEER_TLS =
            "listen-peer-urls: https://127.0.0.1:2⏎peer-cert-file: DIR/own.pem⏎peer-key-file: DIR/key.pem⏎";

    @TempDir
    static Path directory;

    @BeforeAll
    static void writeCertificates() {
        TestAuthority authority = new TestAuthority("authority");
        IssuedCertificate issued = authority.issue("server", "127.0.0.1");
        issued.writeCertificate(directory.resolve("own.pem"));
        issued.writeKey(directory.resolve("key.pem"));
        authority.own().writeCertificate(directory.resolve("ca.pem"));
        authority.revoke(directory.resolve("crl.pem"));
    }

    /** Takes flags and variables, separated by spaces. ␣ is a space within a word. */
    private static Configuration start(String words) {
        Map<String, String> environment = new HashMap<>();
        List<String> flags = new ArrayList<>();
        for (String word : words.replace("DIR/", directory + "/").split("\\s+")) {
            if (word.matches("(ETCD|KVORUM)_.*")) {
                environment.put(word.split("=", 2)[0], word.split("=", 2)[1]);
            } else {
                flags.add(word.replace('␣', ' '));
            }
        }
        return ((Request.Start) new ConfigurationSources(flags.toArray(String[]::new), environment).read(path -> PARTS))
                .configuration();
    }

    /** ⏎ ends a line. */
    private static Configuration file(String text) throws IOException {
        Files.writeString(directory.resolve("k.yml"), text.replace('⏎', '\n').replace("DIR/", directory + "/"));
        return start("--config-file=DIR/k.yml");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "archive: DIR/backup⏎archive-retention: 2592000|archive-retention has no unit; for seconds, write 2592000s",
                "auto-reclaim-retention: 30000000000|write 30000000000s",
                "promotion-delay: -5|has no unit",
                "client-cert-auth: true|--client-cert-auth applies to no listener",
                "trusted-ca-file: DIR/ca.pem|--trusted-ca-file applies to no listener",
                "client-crl-file: DIR/crl.pem|--client-crl-file applies to no listener",
                "listen-peer-urls: http://0.0.0.0:2⏎peer-transport-security: {trusted-ca-file: DIR/ca.pem}|--peer-trusted-ca-file applies to no listener",
                PEER_TLS + "trusted-ca-file: DIR/ca.pem|--trusted-ca-file applies to no listener",
                CLIENT_TLS + "client-cert-auth: true|--client-cert-auth requires --trusted-ca-file",
                CLIENT_TLS + "client-crl-file: DIR/crl.pem|--client-crl-file requires --trusted-ca-file",
                CLIENT_TLS + "client-transport-security: {allowed-cn: a}|requires --trusted-ca-file",
                PEER_TLS + "peer-client-cert-auth: true|--peer-client-cert-auth requires --peer-trusted-ca-file",
                PEER_TLS + "peer-cert-allowed-hostname: a|requires --peer-trusted-ca-file",
                "client-cert-auth: true⏎client-transport-security: {client-cert-auth: false}|line 2: client-transport-security.client-cert-auth contradicts line 1",
                "data-dir: a⏎data-dir: b|data-dir appears twice",
                "client-transport-security: {client-cert-auth: true}⏎client-transport-security: {auto-tls: true}|appears twice",
                "name: a⏎---⏎client-cert-auth: true|more than one YAML document",
                "data_dir: a|did you mean --data-dir?",
                "client-transport-security: {client-cert-aut: true}|did you mean client-transport-security.client-cert-auth?",
                "client-transport-security: {client-crl-file: a}|name at the top level",
                "{name: a, client-cert-auth:true}|line 1",
                "[data-dir]: a|line 1",
                "setting-of-an-absent-plug-in: 1|is not a known setting",
                "peer-transport-security: {allowed-cn: ['Doe, John']}|contains a comma"
            })
    void aFileIsRefused(String text, String message) {
        assertThatThrownBy(() -> file(text))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "ETCD_DATADIR=a|use --data-dir",
                "ETCD_DATA_DRI=a|use --data-dir",
                "ETCD_WALL_DIR=a|use --wal-dir",
                "ETCD_CLIENT_CERT_AUT=true|use --client-cert-auth",
                "KVORUM_CONFIG=a.yml|use --config-file",
                "--config=a.yml|--config-file",
                "--initial-cluster-token --client-cert-auth|flag needs an argument: --initial-cluster-token",
                "--auth-token=simple,ttl=1m|unknown option ttl"
            })
    void flagsOrVariablesAreRefused(String words, String message) {
        assertThatThrownBy(() -> start(words))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "archive: DIR/backup⏎archive-retention: 2592000s⏎warm-up: 0⏎grpc-keepalive-interval: -1",
                "name: a⏎name: a⏎data-dir:⏎data-dir: b⏎---⏎# the end",
                "x-common: &common {name: a}⏎<<: *common",
                "debug: false⏎log-package-levels: etcdmain=DEBUG⏎proxy: 'off'⏎proxy-dial-timeout: 1000⏎discovery:",
                "cert-file: DIR/own.pem⏎key-file: DIR/key.pem⏎trusted-ca-file: DIR/ca.pem⏎client-cert-auth: true⏎"
                        + "listen-client-urls: http://127.0.0.1:1,https://127.0.0.1:1",
                "auto-tls: true⏎trusted-ca-file: DIR/ca.pem⏎listen-metrics-urls: https://127.0.0.1:3",
                "peer-trusted-ca-file: DIR/ca.pem",
                "peer-transport: none⏎listen-peer-urls: http://0.0.0.0:2⏎peer-client-cert-auth: true"
            })
    void aSimilarFileIsAccepted(String text) throws IOException {
        assertThat(file(text).effective()).isNotEmpty();
    }

    @Test
    void restrictionsAtTheTopOfTheFileTakeEffect() throws IOException {
        Configuration configuration =
                file(CLIENT_TLS + "client-cert-auth: true⏎trusted-ca-file: DIR/ca.pem⏎client-crl-file: DIR/crl.pem");

        assertThat(configuration.get(TransportSecurity.CLIENTS.clientCertificates()))
                .isTrue();
        assertThat(configuration.get(TransportSecurity.CLIENTS.revocations())).endsWith("crl.pem");
        assertThat(configuration.warnings()).isEmpty();
    }

    /** The keys that k3s writes, and those of etcd 3.3's sample file, which many guides still copy. */
    @Test
    void formerNamesInAFileTakeEffect() throws IOException {
        Configuration configuration = file("""
            listen-client-urls: https://127.0.0.1:2379
            listen-client-http-urls: https://127.0.0.1:2382
            listen-metrics-urls: http://127.0.0.1:2381
            listen-peer-urls: https://127.0.0.1:2380
            experimental-initial-corrupt-check: true
            experimental-watch-progress-notify-interval: 5000000000
            feature-gates: LeaseCheckpoint=true
            socket-options: {reuse-address: true, reuse-port: true}
            client-transport-security: {cert-file: DIR/own.pem, key-file: DIR/key.pem, ca-file: DIR/ca.pem, trusted-ca-file: DIR/ca.pem}
            peer-transport-security: {cert-file: DIR/own.pem, key-file: DIR/key.pem, ca-file: DIR/ca.pem, peer-client-cert-auth: true}
            """);

        assertThat(configuration.get(TuningSettings.FEATURE_GATES).changed())
                .containsExactly(FeatureGate.INITIAL_CORRUPT_CHECK, FeatureGate.LEASE_CHECKPOINT);
        assertThat(configuration.get(TuningSettings.WATCH_PROGRESS_NOTIFY_INTERVAL))
                .hasSeconds(5);
        assertThat(configuration.get(TransportSecurity.PEERS.clientCertificates()))
                .isTrue();
        assertThat(configuration.get(TransportSecurity.PEERS.authorities())).endsWith("ca.pem");
    }

    @Test
    void theFlagsOfKubeadmAreAcceptedWithoutAWarning() {
        assertThat(start("""
            --advertise-client-urls=https://10.0.0.1:2379 --listen-client-urls=https://127.0.0.1:2379,https://10.0.0.1:2379
            --listen-metrics-urls=http://127.0.0.1:2381 --listen-peer-urls=https://10.0.0.1:2380
            --cert-file=DIR/own.pem --key-file=DIR/key.pem --client-cert-auth=true --trusted-ca-file=DIR/ca.pem
            --peer-cert-file=DIR/own.pem --peer-key-file=DIR/key.pem --peer-client-cert-auth=true
            --peer-trusted-ca-file=DIR/ca.pem --feature-gates=InitialCorruptCheck=true --watch-progress-notify-interval=5s
            """).warnings()).isEmpty();
    }

    @Test
    void variablesOfKubernetesAndOfScriptsOnlyWarn() {
        assertThat(start("""
            ETCD_SERVICE_HOST=10.0.0.1 ETCD_SERVICE_PORT=2379 ETCD_SERVICE_PORT_CLIENT=2379 ETCD_PORT=tcp://10.0.0.1:2379
            KVORUM_PORT_2379_TCP_ADDR=10.0.0.1 KVORUM_METRICS_PORT=tcp://10.0.0.1:2381 ETCD_CLIENT_PORT=2379 ETCD_PEER_PORT=2380
            ETCD_VER=v3.5.0 ETCD_HOME=/opt ETCD_SERVICE=etcd ETCD_SERVERS=a ETCD_UNSUPPORTED_ARCH=arm64 ETCD_PROXY=off
            ETCD_CONF_FILE=/opt/etcd.yaml ETCD_LOG_OUTPUT=default ETCD_DATADIR=a --data-dir=a
            ETCD_SSL_DIR=/etc/ssl/etcd ETCD_BAK_DIR=/backup ETCD_DISCOVERY_PORT=tcp://10.0.0.2:2379
            """).warnings()).hasSize(20);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "join-secret: *hunter2",
                "join-secret: !!hunter2 x",
                "join-secret: !a!hunter2 x",
                "join-secret: !hunter2",
                "join-secret: &hunter2",
                "join-secret: \"\\Uhunter2-hunter2\"",
                "join-secret: {hunter2: x}",
                "{join-secret:hunter2, name: a}",
                "join-secret hunter2: x",
                "{join-secret: hunter2, <<: x}",
                "discovery-config: {client: {auth: {password: *hunter2}}}",
                "initial-cluster: a=http://jim:hunter2@localhost:2380"
            })
    void anErrorInAFileShowsNoSecret(String text) {
        assertThatThrownBy(() -> file(text)).hasMessageContaining("line 1").hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "--join-secret= hunter2",
                "--join-secret=one two hunter2",
                "--join-secret=one -hunter2",
                "--join-secret␣hunter2",
                "--join-secret:hunter2",
                "join-secret=hunter2",
                "\u2013join-secret hunter2",
                "-- --discovery-password=hunter2",
                "--name --join-secret=hunter2",
                "--advertise-client-urls=http://jim:hunter2@localhost:1",
                "--join=http://jim:hunter2,x@localhost:1",
                "ETCD_DISCOVERY_ENDPOINTS=http://jim:hunter2@localhost:1 ETCD_DISCOVERY_TOKEN=t"
            })
    void anErrorInFlagsOrVariablesShowsNoSecret(String words) {
        assertThatThrownBy(() -> start(words))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageNotContaining("hunter2");
    }

    @Test
    void aParsersMessageIsShownUnlessItQuotesASecret() {
        ConfigKey<Long> key =
                ConfigKey.of("pin", "number", 0L, "", Long::valueOf).withSecretValue();

        assertThat(Secrets.cause(key, "1,hunter2", new NumberFormatException("For input string: \"hunter2\"")))
                .isEqualTo("it is not a valid number");
        assertThat(Secrets.cause(key, "hunter2", new IllegalArgumentException("must be digits")))
                .isEqualTo("must be digits");
    }

    @Test
    void thePrintedSettingsShowNoSecret() {
        assertThat(Printout.effective(start("""
            --discovery-user=jim:hunter2 --join-secret=hunter2-hunter2-hunter2 --initial-cluster=a@x=http://a:1,b@x=http://b:1
            --token-login-issuer=https://jim:hunter2@a/\u200bb --token-login-audience=a --token-login-jwks=keys.json
            """)))
                .contains("https://jim:******@a/", "a@x=http://a:1,b@x=http://b:1")
                .doesNotContain("hunter2");
    }
}
