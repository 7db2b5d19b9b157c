package io.kvorum.transport.netty.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.kvorum.spi.tls.TlsIdentity;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import io.kvorum.tck.sim.RecordedMetrics;
import io.kvorum.tls.FileIdentity;
import io.kvorum.tls.KeyPairFiles;
import io.kvorum.tls.NamedFile;
import io.kvorum.tls.TlsSettings;
import io.kvorum.tls.TlsVersions;
import io.kvorum.tls.Trust;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PresentedChainTest {
    private static final String EXPIRY = "kvorum_tls_certificate_expiry_seconds";

    private final TestAuthority root = new TestAuthority("root");
    private final IssuedCertificate leaf = root.issue("leaf");
    private final IssuedCertificate intermediate = root.issueExpired("intermediate");

    @TempDir
    Path directory;

    @Test
    void theMetricHasTheEarliestExpiryAndFollowsARenewalWithoutAConnection() throws IOException {
        RecordedMetrics metrics = new RecordedMetrics();
        new TlsListener("client", withExpiredIntermediate(), List.of("h2"), Runnable::run, metrics);
        assertThat(metrics.gauge(EXPIRY, "side", "client")).isEqualTo(expirySeconds(intermediate));

        leaf.writeCertificate(directory.resolve("cert.pem"));

        assertThat(metrics.gauge(EXPIRY, "side", "client")).isEqualTo(expirySeconds(leaf));
    }

    @Test
    void aFailedHandshakeNamesTheMembersExpiredCertificate() throws IOException {
        TlsContexts contexts = TlsContexts.forServer(withExpiredIntermediate(), List.of("h2"));
        contexts.current();

        assertThat(contexts.reason(new SSLException("BAD_PACKET_LENGTH")))
                .contains(
                        "the other side aborted the handshake; this member's certificate \"CN=intermediate\" expired on "
                                + intermediate.certificate().getNotAfter().toInstant());
    }

    private static double expirySeconds(IssuedCertificate issued) {
        return issued.certificate().getNotAfter().toInstant().toEpochMilli() / 1e3;
    }

    private TlsIdentity withExpiredIntermediate() throws IOException {
        Path chain = leaf.writeCertificate(directory.resolve("cert.pem"));
        Files.write(
                chain,
                Files.readAllBytes(intermediate.writeCertificate(directory.resolve("ca.pem"))),
                StandardOpenOption.APPEND);
        KeyPairFiles files = new KeyPairFiles(
                new NamedFile("cert", chain), new NamedFile("key", leaf.writeKey(directory.resolve("key.pem"))));
        return FileIdentity.read(new TlsSettings(
                Optional.of(files), new Trust.Nobody(), false, Optional.empty(), List.of(), TlsVersions.DEFAULT));
    }
}
