package io.kvorum.e2e.client.ctl;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.client.TlsOptions;
import io.kvorum.e2e.fixtures.CtlResult;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.server.Kvorum;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What {@code kvorumctl} says when it cannot connect, also under the name etcdctl. */
@Tag("slow")
final class ConnectionErrorsTest {
    private static final String HOST = "127.0.0.1";
    private static final String UNKNOWN_CA = "the server does not know the CA \"CN=other\"";

    private final TestAuthority root = new TestAuthority("root");
    private final TestAuthority other = new TestAuthority("other");

    @TempDir
    Path directory;

    private Path caBundle;

    @BeforeEach
    void writeCaBundle() {
        caBundle = root.own().writeCertificate(directory.resolve("ca.pem"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLS1.2", "TLS1.3"})
    void aMissingClientCertificateAndOneFromAnotherCaAreToldApart(String version) {
        IssuedCertificate stranger = other.issue("stranger");

        try (Kvorum server = start(version)) {
            // After the first failure, the server uses the JDK's TLS for this host, which sends other alerts.
            assertThat(List.of(error(server, flags(stranger, "")), error(server, flags(stranger, ""))))
                    .allSatisfy(error -> assertThat(error)
                            .contains(UNKNOWN_CA, "\"CN=stranger\"", "--trusted-ca-file")
                            .doesNotContain("--endpoints", "purpose"));
            assertThat(error(server, List.of()))
                    .contains("asked for a client certificate", "--cert=FILE --key=FILE")
                    .doesNotContain("--endpoints", "purpose");
            assertThat(v2Error(server, flags(stranger, "-file"))).contains(UNKNOWN_CA, "--trusted-ca-file");
            assertThat(v2Error(server, List.of())).contains("--cert-file=FILE --key-file=FILE");
            assertThat(error(server, flags(root.issue("alice"), ""))).isEmpty();
        }
    }

    @Test
    void aCertificateThatTheServerRejectsIsBlamed() {
        IssuedCertificate sameCaName = new TestAuthority("root").issue("alice");

        try (Kvorum server = start("TLS1.3")) {
            assertThat(error(server, flags(sameCaName, "")))
                    .contains("Check --cert")
                    .doesNotContain("--endpoints");
        }
    }

    /** As a TLS proxy does whose backend is down. */
    @Test
    void aServerThatClosesAfterTheHandshakeIsNotTakenForAPlainOne() throws IOException {
        IssuedCertificate own = root.issue("proxy", HOST);
        SSLContext tls = TlsOptions.usual()
                .withCertificate(
                        own.writeCertificate(directory.resolve("proxy.pem")),
                        own.writeKey(directory.resolve("proxy.key")))
                .context();
        try (ServerSocket proxy = tls.getServerSocketFactory().createServerSocket(0, 5, InetAddress.getByName(HOST))) {
            CompletableFuture<String> error = CompletableFuture.supplyAsync(() -> CtlResult.run(
                            "https://" + HOST + ":" + proxy.getLocalPort(),
                            "--cacert=" + caBundle,
                            "--dial-timeout=1m",
                            "--command-timeout=1m",
                            "get",
                            "key")
                    .error());
            proxy.setSoTimeout(60_000);
            try (Socket accepted = proxy.accept()) {
                assertThat(accepted.getInputStream().read()).isNotNegative();
                accepted.shutdownOutput();
                assertThat(error.join())
                        .contains("closed the connection after the TLS handshake")
                        .doesNotContain("write https://");
            }
        }
    }

    @Test
    void t32_asEtcdctlTheLastConnectionErrorComesBeforeTheTimeout() {
        String wrongCa = "--cacert=" + other.own().writeCertificate(directory.resolve("other.pem"));

        try (Kvorum server = start("TLS1.3")) {
            String endpoint = server.clientEndpoint();
            assertLogged("signed by an unknown CA", endpoint);
            assertLogged("signed by an unknown CA", endpoint, wrongCa);
            assertLogged("--cert=FILE", endpoint, "--cacert=" + caBundle);
        }
        assertLogged("Connection refused", HOST + ":" + ServerProcess.freePort());
    }

    /** On a busy machine, the first attempt can outlast the timeout, so that timeout doubles until one has ended. */
    private static void assertLogged(String reason, String endpoint, String... flags) {
        for (long milliseconds = 250; ; milliseconds *= 2) {
            List<String> words = new ArrayList<>(List.of(flags));
            words.addAll(List.of("--dial-timeout=1m", "--command-timeout=" + milliseconds + "ms", "get", "key"));
            CtlResult result = CtlResult.runAsEtcdctl(endpoint, words.toArray(String[]::new));
            List<String> lines = result.error().lines().toList();

            assertThat(result.status()).isOne();
            assertThat(result.out()).isEmpty();
            assertThat(lines).hasSize(2).endsWith("Error: context deadline exceeded");
            if (!lines.get(0).contains("timed out") || milliseconds > 30_000) {
                assertThat(lines.get(0)).startsWith("{\"level\":\"warn\"").contains(reason);
                return;
            }
        }
    }

    private Kvorum start(String version) {
        IssuedCertificate own = root.issue("server", HOST);
        return Kvorum.embedded()
                .inMemory()
                .setting("listen-client-urls", "https://" + HOST + ":0")
                .setting("advertise-client-urls", "https://" + HOST + ":0")
                .setting(
                        "cert-file",
                        own.writeCertificate(directory.resolve("server.pem")).toString())
                .setting(
                        "key-file",
                        own.writeKey(directory.resolve("server.key")).toString())
                .setting("trusted-ca-file", caBundle.toString())
                .setting("tls-max-version", version)
                .start();
    }

    private List<String> flags(IssuedCertificate client, String suffix) {
        return List.of(
                "--cert" + suffix + "=" + client.writeCertificate(directory.resolve("client.pem")),
                "--key" + suffix + "=" + client.writeKey(directory.resolve("client.key")));
    }

    private String error(Kvorum server, List<String> flags) {
        List<String> words = new ArrayList<>(flags);
        words.addAll(List.of("--cacert=" + caBundle, "--dial-timeout=1m", "--command-timeout=1m", "get", "key"));
        return CtlResult.run(server.clientEndpoint(), words.toArray(String[]::new))
                .error();
    }

    private String v2Error(Kvorum server, List<String> flags) {
        List<String> words = new ArrayList<>(flags);
        words.addAll(List.of("--ca-file=" + caBundle, "--timeout=1m", "get", "key"));
        return CtlResult.run(
                        Map.of("ETCDCTL_API", "2"),
                        InputStream.nullInputStream(),
                        server.clientEndpoint(),
                        words.toArray(String[]::new))
                .error();
    }
}
