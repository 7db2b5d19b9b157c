package io.kvorum.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.spi.ComponentException;
import io.kvorum.spi.tls.TlsCredentials;
import io.kvorum.tck.certificate.IssuedCertificate;
import io.kvorum.tck.certificate.TestAuthority;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLParameters;
import org.bouncycastle.asn1.pkcs.EncryptedPrivateKeyInfo;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.openssl.jcajce.JcaPEMWriter;
import org.bouncycastle.util.io.pem.PemObject;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One side of TLS connections, from the files that an operator has, gets wrong, and replaces. */
class FileIdentityTest {
    private static final TestAuthority AUTHORITY = new TestAuthority("authority");

    @TempDir
    private Path directory;

    private NamedFile certificate;
    private NamedFile key;
    private NamedFile authorities;
    private NamedFile revocations;

    @BeforeEach
    void writeFiles() {
        certificate = new NamedFile("--cert-file", directory.resolve("server.pem"));
        key = new NamedFile("--key-file", directory.resolve("server-key.pem"));
        authorities = new NamedFile("--trusted-ca-file", directory.resolve("ca.pem"));
        revocations = new NamedFile("--client-crl-file", directory.resolve("revoked.crl"));
        show(AUTHORITY.issue("server", "localhost"));
        AUTHORITY.own().writeCertificate(authorities.path());
        AUTHORITY.revoke(revocations.path());
    }

    private void show(IssuedCertificate issued) {
        issued.writeCertificate(certificate.path());
        issued.writeKey(key.path());
    }

    private TlsSettings settings(CertificateRule... rules) {
        return new TlsSettings(
                Optional.of(new KeyPairFiles(certificate, key)),
                new Trust.Authorities(authorities),
                true,
                Optional.of(revocations),
                List.of(rules),
                TlsVersions.DEFAULT);
    }

    private static X509Certificate shown(TlsCredentials credentials) {
        return credentials.keyManager().orElseThrow().getCertificateChain("own")[0];
    }

    private static void judge(TlsCredentials credentials, IssuedCertificate client) throws Exception {
        credentials.trustManager().checkClientTrusted(new X509Certificate[] {client.certificate()}, "UNKNOWN");
    }

    @Test
    void c22_aRenewedCertificateHoldsFromTheNextConnectionOn() {
        FileIdentity identity = FileIdentity.read(settings());
        TlsCredentials first = identity.current();
        assertThat(identity.current()).as("nothing has changed").isSameAs(first);

        IssuedCertificate renewed = AUTHORITY.issue("renewed", "localhost");
        show(renewed);

        assertThat(shown(identity.current())).isEqualTo(renewed.certificate());
        assertThat(shown(first)).as("for who began before").isNotEqualTo(renewed.certificate());
    }

    @Test
    void inTheMiddleOfARenewalTheOldOnesHold() {
        FileIdentity identity = FileIdentity.read(settings());
        TlsCredentials first = identity.current();
        IssuedCertificate renewed = AUTHORITY.issue("renewed", "localhost");

        renewed.writeCertificate(certificate.path());
        assertThat(identity.current()).as("the key is not there yet").isSameAs(first);

        renewed.writeKey(key.path());
        assertThat(shown(identity.current())).isEqualTo(renewed.certificate());
    }

    @Test
    void filesThatVanishOrTurnToNonsenseChangeNothing() throws Exception {
        FileIdentity identity = FileIdentity.read(settings());
        TlsCredentials first = identity.current();

        Files.delete(key.path());
        assertThat(identity.current()).isSameAs(first);
        Files.writeString(authorities.path(), "nonsense");
        assertThat(identity.current()).isSameAs(first);
    }

    @Test
    void authoritiesAndRevocationsAreReadAgainToo() throws Exception {
        FileIdentity identity = FileIdentity.read(settings());
        TestAuthority other = new TestAuthority("other authority");
        IssuedCertificate known = AUTHORITY.issue("client");
        IssuedCertificate stranger = other.issue("client");
        assertThatCode(() -> judge(identity.current(), known)).doesNotThrowAnyException();
        assertThatThrownBy(() -> judge(identity.current(), stranger))
                .hasMessage(
                        "certificate \"CN=client\" issued by \"CN=other authority\": signed by an unknown authority");

        Files.writeString(
                authorities.path(),
                Files.readString(authorities.path())
                        + Files.readString(other.own().writeCertificate(directory.resolve("other.pem"))));
        assertThatCode(() -> judge(identity.current(), stranger)).doesNotThrowAnyException();

        AUTHORITY.revoke(revocations.path(), known);
        assertThatThrownBy(() -> judge(identity.current(), known))
                .hasMessage("certificate \"CN=client\" issued by \"CN=authority\": transport: certificate serial "
                        + known.certificate().getSerialNumber().toString(16) + " revoked");
    }

    @Test
    void allWrongFilesAreNamedAtOnceWithTheirReasons() throws Exception {
        Files.delete(certificate.path());
        Files.writeString(authorities.path(), "certificates of our company");
        Files.writeString(revocations.path(), "nobody");

        assertThat(FileIdentity.problems(settings()))
                .containsExactlyInAnyOrder(
                        certificate + " does not exist",
                        authorities + " contains no certificate in PEM format (-----BEGIN CERTIFICATE-----)",
                        revocations
                                + " contains no certificate revocation list in PEM format (-----BEGIN X509 CRL-----)");
        assertThatThrownBy(() -> FileIdentity.read(settings()))
                .isInstanceOf(ComponentException.class)
                .hasMessageContaining(certificate + " does not exist; ");
    }

    @Test
    void aKeyOfAnotherCertificateIsRefused() {
        AUTHORITY.issue("other").writeKey(key.path());
        assertThat(FileIdentity.problems(settings()))
                .containsExactly(key + " does not match the certificate in " + certificate);
    }

    @Test
    void theCauseIsToldIfACertificateAndItsKeyAreExchanged() throws Exception {
        String first = Files.readString(certificate.path());
        Files.writeString(certificate.path(), Files.readString(key.path()));
        Files.writeString(key.path(), first);
        assertThat(FileIdentity.problems(settings()))
                .containsExactly(certificate + " contains the key and " + key + " the certificate: swap them");
    }

    @Test
    void theCauseIsToldIfTheAuthorityStandsBeforeTheCertificate() throws Exception {
        String own = Files.readString(certificate.path());
        Files.writeString(certificate.path(), Files.readString(authorities.path()) + own);
        assertThat(FileIdentity.problems(settings()))
                .containsExactly(certificate
                        + " has the certificate that matches the key after that of CN=authority:"
                        + " move it to the top of the file");

        Files.writeString(certificate.path(), own + Files.readString(authorities.path()));
        assertThat(FileIdentity.problems(settings())).isEmpty();
    }

    @Test
    void aCertificateOutsideOfItsTimeGivesAWarning() {
        show(AUTHORITY.issueExpired("server", "localhost"));
        assertThat(warnings()).singleElement().asString().contains(" expired on ");
        show(AUTHORITY.issueEarly("server", "localhost"));
        assertThat(warnings()).singleElement().asString().contains(" is not valid before ");
        show(AUTHORITY.issue("server", "localhost"));
        assertThat(warnings()).isEmpty();
    }

    private List<String> warnings() {
        CredentialsReader reader = new CredentialsReader(settings(), FileContents.read(settings()));
        reader.read();
        assertThat(reader.problems()).isEmpty();
        return reader.warnings();
    }

    /** What openssl genrsa, ecparam and genpkey write, and cfssl, and keytool. */
    @Test
    void keysAreReadInAllTheirForms() throws Exception {
        IssuedCertificate issued = AUTHORITY.issue("server", "localhost");
        issued.writeCertificate(certificate.path());
        ECPrivateKey secret = new ECPrivateKey(
                256, ((java.security.interfaces.ECPrivateKey) issued.key()).getS(), SECObjectIdentifiers.secp256r1);
        String traditional = pem(new PemObject("EC PRIVATE KEY", secret.getEncoded()));
        String parameters = "-----BEGIN EC PARAMETERS-----\nBggqhkjOPQMBBw==\n-----END EC PARAMETERS-----\n";
        String modern = Files.readString(issued.writeKey(key.path()));
        assertThat(modern).startsWith("-----BEGIN PRIVATE KEY-----");
        for (String text : List.of(traditional, parameters + traditional, modern, "Bag Attributes\n" + modern)) {
            Files.writeString(key.path(), text);
            assertThat(FileIdentity.problems(settings())).as(text).isEmpty();
        }

        EncryptedPrivateKeyInfo encrypted = new EncryptedPrivateKeyInfo(
                new AlgorithmIdentifier(PKCSObjectIdentifiers.id_PBES2), new byte[] {1, 2, 3});
        Files.writeString(key.path(), pem(new PemObject("ENCRYPTED PRIVATE KEY", encrypted.getEncoded())));
        assertThat(FileIdentity.problems(settings()))
                .containsExactly(
                        key + " is encrypted, and encrypted keys are not supported: save it without a password");
    }

    private static String pem(Object content) throws IOException {
        StringWriter text = new StringWriter();
        try (JcaPEMWriter writer = new JcaPEMWriter(text)) {
            writer.writeObject(content);
        }
        return text.toString();
    }

    @Test
    void c24_onlyAllowedNamesComeIn() throws Exception {
        TlsCredentials byName = FileIdentity.read(settings(new CertificateRule.CommonNames(List.of("alice", "bob"))))
                .current();
        judge(byName, AUTHORITY.issue("bob"));
        assertThatThrownBy(() -> judge(byName, AUTHORITY.issue("mallory")))
                .hasMessageContaining("client certificate authentication failed");
        judge(byName, AUTHORITY.issue("alice+E=alice@example.org"));
        // The last name is the one that counts, here as for users.
        judge(byName, AUTHORITY.issue("mallory,CN=alice"));
        assertThatThrownBy(() -> judge(byName, AUTHORITY.issue("alice,CN=mallory")))
                .hasMessageContaining("client certificate authentication failed");

        TlsCredentials byHost = FileIdentity.read(
                        settings(new CertificateRule.HostNames(List.of("a.example", "10.0.0.7"))))
                .current();
        judge(byHost, AUTHORITY.issue("any", "*.example"));
        judge(byHost, AUTHORITY.issue("any", "10.0.0.7"));
        assertThatThrownBy(() -> judge(byHost, AUTHORITY.issue("a.example", "b.example")))
                .hasMessageContaining("client certificate authentication failed");
    }

    /** Who is found in DNS without an authority of his own is known by the domain, whatever his address is. */
    @Test
    void c71_aServerMayBeKnownByAnotherNameThanItsHost() throws Exception {
        TlsSettings plain = TlsSettings.client(new Trust.Authorities(authorities));
        TlsSettings byDomain = new TlsSettings(
                plain.own(),
                plain.trust(),
                false,
                plain.revocations(),
                List.of(new CertificateRule.ServerName("example.com")),
                plain.versions());
        IssuedCertificate good = AUTHORITY.issue("member", "example.com");
        IssuedCertificate other = AUTHORITY.issue("member", "other.com");

        judgeServer(byDomain, good);
        assertThatThrownBy(() -> judgeServer(byDomain, other))
                .hasMessageEndingWith("x509: certificate is valid for [\"other.com\"], not example.com");
    }

    private static void judgeServer(TlsSettings settings, IssuedCertificate server) throws Exception {
        SSLEngine engine = SSLContext.getDefault().createSSLEngine("10.0.0.1", 2380);
        SSLParameters parameters = engine.getSSLParameters();
        parameters.setEndpointIdentificationAlgorithm("HTTPS");
        engine.setSSLParameters(parameters);
        FileIdentity.read(settings)
                .current()
                .trustManager()
                .checkServerTrusted(new X509Certificate[] {server.certificate()}, "UNKNOWN", engine);
    }
}
