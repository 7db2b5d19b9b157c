package io.kvorum.server.bootstrap;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.kvorum.e2e.fixtures.EmbeddedServers;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** C72 where the other cluster speaks TLS: every flag of {@code --discovery-…} for it, and what a member says if it fails. */
@Timeout(90)
@Tag("slow")
final class DiscoveryTlsTest {
    private static final TestAuthority AUTHORITY = new TestAuthority("authority");
    private static final String SIZE = "/_etcd/registry/t/_config/size";

    @TempDir
    Path directory;

    private final EmbeddedServers servers = new EmbeddedServers();

    @AfterEach
    void close() {
        servers.close();
    }

    /** Its address without a scheme. */
    private String start(String... settings) {
        List<String> all = new ArrayList<>(List.of("listen-client-urls", "https://127.0.0.1:0"));
        all.addAll(List.of(settings));
        return servers.durable(directory.resolve("registry"), all.toArray(String[]::new))
                .clientEndpoint()
                .replaceFirst("^https?://", "");
    }

    private String startWithCertificate(String... more) {
        IssuedCertificate own = AUTHORITY.issue("registry", "127.0.0.1");
        List<String> all = new ArrayList<>(List.of(
                "cert-file", own.writeCertificate(directory.resolve("cert.pem")).toString(),
                "key-file", own.writeKey(directory.resolve("key.pem")).toString()));
        all.addAll(List.of(more));
        return start(all.toArray(String[]::new));
    }

    private String authority() {
        return AUTHORITY.own().writeCertificate(directory.resolve("ca.pem")).toString();
    }

    private static GrpcRegistry registry(String endpoint, String... flags) {
        List<String> all = new ArrayList<>(
                List.of("--discovery-endpoints=" + endpoint, "--discovery-token=t", "--discovery-request-timeout=90s"));
        all.addAll(List.of(flags));
        return new GrpcRegistry(Settings.of(all.toArray(String[]::new)));
    }

    private static void requireAnswer(String endpoint, String... flags) throws Registry.UnavailableException {
        try (GrpcRegistry registry = registry(endpoint, flags)) {
            registry.put(SIZE, "3");
            assertThat(registry.get(SIZE)).contains("3");
        }
    }

    private static String failure(String endpoint, String... flags) {
        try (GrpcRegistry registry = registry(endpoint, flags)) {
            Throwable failure = catchThrowable(() -> registry.get(SIZE));
            assertThat(failure).isInstanceOf(Registry.UnavailableException.class);
            assertThat(failure.getMessage()).doesNotContain("\n");
            return failure.getMessage();
        }
    }

    @Test
    void aCertificateThatNobodyVouchesForIsTakenOnlyWhereTheOperatorSaysSo() throws Exception {
        String address = start("auto-tls", "true");
        requireAnswer("https://" + address, "--discovery-insecure-skip-tls-verify=true");
        requireAnswer(address, "--discovery-insecure-transport=false", "--discovery-insecure-skip-tls-verify=true");
        assertThat(failure("https://" + address)).startsWith("the TLS handshake failed: ");
    }

    @Test
    void theAuthorityOfTheRegistryCanBeNamed() throws Exception {
        String address = startWithCertificate();
        requireAnswer("https://" + address, "--discovery-cacert=" + authority());
        requireAnswer(address, "--discovery-cacert=" + authority());
        requireAnswer(address, "--discovery-insecure-transport=false", "--discovery-cacert=" + authority());
        String other = new TestAuthority("other")
                .own()
                .writeCertificate(directory.resolve("other.pem"))
                .toString();
        assertThat(failure("https://" + address, "--discovery-cacert=" + other))
                .startsWith("the TLS handshake failed: ");
    }

    @Test
    void aRegistryThatAsksForCertificatesSeesThatOfTheMember() throws Exception {
        String address = "https://" + startWithCertificate("client-cert-auth", "true", "trusted-ca-file", authority());
        IssuedCertificate member = AUTHORITY.issue("member", "127.0.0.1");
        requireAnswer(
                address,
                "--discovery-cacert=" + authority(),
                "--discovery-cert=" + member.writeCertificate(directory.resolve("member.pem")),
                "--discovery-key=" + member.writeKey(directory.resolve("member-key.pem")));
        assertThat(failure(address, "--discovery-cacert=" + authority())).startsWith("the TLS handshake failed: ");
    }

    @Test
    void aRegistryThatIsNotThereIsNamedWithTheReason() {
        assertThat(failure("http://127.0.0.1:1")).containsIgnoringCase("connection refused");
    }
}
