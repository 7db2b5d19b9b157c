package io.kvorum.e2e.transports;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.kvorum.e2e.fixtures.Programs;
import io.kvorum.e2e.fixtures.RealEtcd;
import io.kvorum.e2e.fixtures.ServerProcess;
import io.kvorum.e2e.transports.ConstrainedChain.Place;
import io.kvorum.net.tls.CaTrustManager;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import io.kvorum.tls.FileIdentity;
import io.kvorum.tls.NamedFile;
import io.kvorum.tls.TlsSettings;
import io.kvorum.tls.Trust;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Principal;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509KeyManager;
import javax.net.ssl.X509TrustManager;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The trust manager of a member and a real etcd reach the same verdicts on client certificates below CAs with name constraints. */
final class NameConstraintsIT {
    /** Permitted names, excluded names, the alternative names of the client, and the verdict. */
    private static final String TABLE = """
            dns:example.com         | email: uri:            | dns:a.example.com              | admitted
            dns:example.com         | email: uri:            |                                | admitted
            dns:example.com         | email: uri:            | dns:other.org                  | rejected
            dns:example.com         | email:                 | email:alice@example.com        | rejected
            dns:example.com         | uri:                   | uri:spiffe://example.com/alice | rejected
            email: uri:             |                        | email:a@b.org uri:https://b.org | admitted
            dns:                    |                        | dns:other.org                  | admitted
                                    | dns:                   |                                | admitted
                                    | dns:                   | dns:a.example.com              | rejected
            dns:example.com         |                        | ip:10.0.0.1                    | admitted
            dns:example.com         |                        | dns:*.shop_1.EXAMPLE.com       | admitted
            dns:example.com         |                        | dns:badexample.com             | rejected
            dns:.example.com        |                        | dns:example.com                | rejected
                                    | dns:secret.example.com | dns:*.example.com              | rejected
            dns:www.example.com     |                        | dns:*.example.com              | rejected
            email:example.com       |                        | email:alice@eu.Example.com     | admitted
            email:alice@example.com |                        | email:alice@EXAMPLE.com        | admitted
            email:alice@example.com |                        | email:Alice@example.com        | rejected
            uri:example.com         |                        | uri:spiffe://eu.example.com:1/a | admitted
            uri:example.com         |                        | uri:https://example.com@b.org  | rejected
                                    | uri:example.com        | uri:urn:example:alice          | rejected
                                    | uri:example.com        | uri:https://10.0.0.1           | rejected
            ip:10.0.0.0/8           | ip:fd00::/8            | ip:10.1.2.3                    | admitted
            ip:10.0.0.0/8           |                        | ip:10.1.2.3 ip:a00::1          | rejected
            """;

    private record Case(String label, ConstrainedChain chain, boolean admitted) {}

    private static final List<Case> CASES = new ArrayList<>();

    @TempDir
    static Path directory;

    @BeforeAll
    static void issueCertificates() throws Exception {
        for (String row : TABLE.lines().toList()) {
            String[] cells = (" " + row).split("\\|");
            for (Place place : Place.values()) {
                // The JDK's TLS cannot parse such a certificate, so neither side can present it.
                if (place == Place.CRITICAL_IN_INTERMEDIATE && row.matches(".*(email|uri): .*")) {
                    continue;
                }
                CASES.add(new Case(
                        place + " " + row.replaceAll(" +", " "),
                        ConstrainedChain.of(place, cells[0].strip(), cells[1].strip(), cells[2].strip()),
                        cells[3].contains("admitted")));
            }
        }
    }

    private static Path bundle() throws IOException {
        String roots = CASES.stream().map(one -> one.chain().root()).collect(Collectors.joining());
        return Files.writeString(Files.createTempFile(directory, "ca", ".pem"), roots);
    }

    @Test
    void kvorumReachesTheseVerdicts() throws IOException {
        X509TrustManager trust = FileIdentity.read(
                        TlsSettings.client(new Trust.Authorities(new NamedFile("ca", bundle()))))
                .current()
                .trustManager();
        List<String> wrong = new ArrayList<>();
        for (Case one : CASES) {
            String verdict = "admitted";
            try {
                trust.checkClientTrusted(one.chain().certificates(), "EC");
            } catch (CertificateException rejected) {
                verdict = rejected.toString();
            }
            if (!verdict.contains(one.admitted() ? "admitted" : "has name constraints that do not permit")) {
                wrong.add(one.label() + ": " + verdict);
            }
        }
        assertThat(wrong).isEmpty();
    }

    /** The metrics port has the TLS settings of the client port. */
    @Test
    void etcdReachesTheseVerdicts() throws Exception {
        assumeFalse(
                System.getProperty("kvorum.etcd37", "").isEmpty(), "older versions of Go match some names differently");
        TestAuthority authority = new TestAuthority("servers");
        IssuedCertificate server = authority.issue("etcd", "127.0.0.1");
        TrustManager trust = CaTrustManager.of(List.of(authority.own().certificate()));
        int port = ServerProcess.freePort();
        try (RealEtcd etcd = RealEtcd.start(
                Programs.referenceEtcd(),
                directory,
                "--listen-metrics-urls=https://127.0.0.1:" + port,
                "--cert-file=" + server.writeCertificate(directory.resolve("server.pem")),
                "--key-file=" + server.writeKey(directory.resolve("server-key.pem")),
                "--client-cert-auth",
                "--trusted-ca-file=" + bundle())) {
            List<String> wrong = new ArrayList<>();
            for (Case one : CASES) {
                if (completesHandshake(port, one.chain(), trust) != one.admitted()) {
                    wrong.add(one.label());
                }
            }
            assertThat(wrong).as("verdicts of etcd at %s", etcd.endpoint()).isEmpty();
        }
    }

    /** With TLS 1.3, the client would finish its handshake before the server's verdict. */
    private static boolean completesHandshake(int port, ConstrainedChain chain, TrustManager trust) throws Exception {
        SSLContext context = SSLContext.getInstance("TLSv1.2");
        context.init(new KeyManager[] {new Presenting(chain)}, new TrustManager[] {trust}, null);
        try (SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", port)) {
            socket.setSoTimeout(60_000);
            try {
                socket.startHandshake();
                return true;
            } catch (IOException rejected) {
                return false;
            }
        }
    }

    /** A key store would refuse a chain that is out of order. */
    private record Presenting(ConstrainedChain chain) implements X509KeyManager {
        @Override
        public String chooseClientAlias(String[] keyTypes, Principal[] issuers, Socket socket) {
            return "alice";
        }

        @Override
        public X509Certificate[] getCertificateChain(String alias) {
            return chain.certificates();
        }

        @Override
        public PrivateKey getPrivateKey(String alias) {
            return ConstrainedChain.userKey();
        }

        @Override
        public String[] getClientAliases(String keyType, Principal[] issuers) {
            return new String[] {"alice"};
        }

        @Override
        public @Nullable String chooseServerAlias(String keyType, Principal[] issuers, Socket socket) {
            return null;
        }

        @Override
        public String @Nullable [] getServerAliases(String keyType, Principal[] issuers) {
            return null;
        }
    }
}
