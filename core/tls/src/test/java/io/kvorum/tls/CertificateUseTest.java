package io.kvorum.tls;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedTrustManager;
import org.bouncycastle.asn1.misc.MiscObjectIdentifiers;
import org.bouncycastle.asn1.misc.NetscapeCertType;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** For what a certificate may be used: the extended key usage counts, as in Go, and nothing else. */
@Tag("slow")
class CertificateUseTest {
    private static final TestAuthority AUTHORITY = new TestAuthority("authority");

    @TempDir
    private Path directory;

    static Stream<Extension> usesThatGoDoesNotAskFor() throws IOException {
        KeyUsage encipherment = new KeyUsage(KeyUsage.keyEncipherment | KeyUsage.dataEncipherment);
        return Stream.of(
                Extension.create(Extension.keyUsage, false, encipherment),
                Extension.create(Extension.keyUsage, true, encipherment),
                Extension.create(
                        MiscObjectIdentifiers.netscapeCertType, false, new NetscapeCertType(NetscapeCertType.smime)));
    }

    private X509ExtendedTrustManager trusting(IssuedCertificate authority) {
        Path file = authority.writeCertificate(directory.resolve("ca.pem"));
        return FileIdentity.read(TlsSettings.client(new Trust.Authorities(new NamedFile("ca", file))))
                .current()
                .trustManager();
    }

    @ParameterizedTest
    @MethodSource("usesThatGoDoesNotAskFor")
    void whatGoDoesNotAskForIsNotAskedFor(Extension use) {
        IssuedCertificate member = AUTHORITY.issueWith(use, "member", "127.0.0.1");
        X509Certificate[] alone = {member.certificate()};
        X509Certificate[] inDisorder = {
            member.certificate(),
            new TestAuthority("other").own().certificate(),
            AUTHORITY.own().certificate()
        };
        for (X509ExtendedTrustManager judge :
                new X509ExtendedTrustManager[] {trusting(AUTHORITY.own()), trusting(member)}) {
            for (X509Certificate[] chain : new X509Certificate[][] {alone, inDisorder}) {
                assertThatCode(() -> judge.checkClientTrusted(chain, "RSA")).doesNotThrowAnyException();
                assertThatCode(() -> judge.checkServerTrusted(chain, "ECDHE_RSA"))
                        .doesNotThrowAnyException();
            }
        }
    }

    @Test
    void aCertificateForServersIsNoneForClients() throws Exception {
        ExtendedKeyUsage servers = new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth);
        X509Certificate[] chain = {
            AUTHORITY
                    .issueWith(Extension.create(Extension.extendedKeyUsage, false, servers), "server", "127.0.0.1")
                    .certificate()
        };
        X509ExtendedTrustManager judge = trusting(AUTHORITY.own());
        assertThatCode(() -> judge.checkServerTrusted(chain, "ECDHE_RSA")).doesNotThrowAnyException();
        assertThatThrownBy(() -> judge.checkClientTrusted(chain, "RSA"))
                .hasMessage(
                        "certificate \"CN=server\" issued by \"CN=authority\": Extended key usage does not permit use for"
                                + " TLS client authentication");
    }
}
