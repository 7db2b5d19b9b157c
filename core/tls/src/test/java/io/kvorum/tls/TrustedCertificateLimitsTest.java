package io.kvorum.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kvorum.net.tls.ForwardingCertificate;
import io.kvorum.net.tls.TrustAnchors;
import io.kvorum.tck.certificate.IssuedCertificate;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The limits that a certificate in a CA bundle states. */
final class TrustedCertificateLimitsTest {
    private static final int VALID = 0;
    private static final int EXPIRED = -2;
    private static final int EARLY = 2;

    private final KeyPair rootKeys = keys();
    private long serial;

    @TempDir
    Path directory;

    TrustedCertificateLimitsTest() throws Exception {}

    @ParameterizedTest
    @CsvSource({
        "example.com,, a.example.com, true",
        "example.com,, EXAMPLE.com, true",
        "example.com,, *.shop_1.example.com, true",
        "example.com,, 10.0.0.1, true",
        "example.com,, badexample.com, false",
        "example.com,, a.example.com other.org, false",
        ".example.com,, a.example.com, true",
        ".example.com,, example.com, false",
        ", .example.com, a.example.com, false",
        ", secret.example.com, a.example.com, true",
        ", secret.example.com, a.secret.example.com, false",
        ", secret.example.com, secret.example.com., false",
        ", '', a.example.com, false",
        ", '', 10.0.0.1, true",
        "10.0.0.0/8,, 10.1.2.3, true",
        "10.0.0.0/8,, 127.0.0.1, false",
        "10.0.0.0/8,, ::1, false",
        ", 10.0.0.0/8, 10.1.2.3, false",
        "10.0.0.0/8,, a00::1, false",
        "10.0.0.0/8,, a.example.com, true",
        "10.0.0.0/8,, 10.1.2.3 11.1.2.3, false",
        "10.0.0.0/8, 0:0:0:0:0:0:0:0/0:0:0:0:0:0:0:0, 10.1.2.3, true",
        "10.0.0.0/8, 10.128.0.0/9, 10.128.2.3, false",
        "10.0.0.0/8, 10.128.0.0/9, 10.127.2.3, true",
        ", 0.0.0.0/0, fd00::1, true",
        "fd00::/8,, fd00::1, true",
        "0:0:0:0:0:0:0:0/0:0:0:0:0:0:0:0,, 10.1.2.3, false",
        "O=shop,, a.example.com, false",
        "CN=leaf,, a.example.com, true",
        "CN=LEAF,, a.example.com, true",
        ", CN=leaf, a.example.com, false",
        "O=shop,, CN=leaf, false"
    })
    void nameConstraintsApply(String permitted, String excluded, String names, boolean accepted) throws Exception {
        IssuedCertificate root = root(VALID, ca(), constraints(permitted, excluded));
        GeneralName[] all = Stream.of(names.split(" ")).map(this::name).toArray(GeneralName[]::new);
        IssuedCertificate leaf =
                issue(root, "leaf", extension(Extension.subjectAlternativeName, new GeneralNames(all)));
        X509ExtendedTrustManager trust = trusting(root);

        if (accepted) {
            accepts(trust, leaf);
        } else {
            rejects(trust, "has name constraints", leaf);
        }
    }

    @Test
    void aUserNameIsNoHostName() throws Exception {
        IssuedCertificate root = root(VALID, ca(), constraints("example.com", null));

        trusting(root).checkClientTrusted(chain(issue(root, "alice")), "EC");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"O=shop,CN=leaf | true", "O=shop | true", "CN=leaf,O=shop | false", "CN=a\\,O\\=shop | false"})
    void aDirectoryNameMustBeginWithItsConstraint(String name, boolean accepted) throws Exception {
        GeneralSubtree[] permitted = {new GeneralSubtree(name("O=shop")), new GeneralSubtree(name("CN=user"))};
        IssuedCertificate root =
                root(VALID, ca(), extension(Extension.nameConstraints, new NameConstraints(permitted, null)));
        IssuedCertificate leaf =
                issue(root, "user", extension(Extension.subjectAlternativeName, new GeneralNames(name(name))));

        if (accepted) {
            accepts(trusting(root), leaf);
        } else {
            rejects(trusting(root), "has name constraints", leaf);
        }
    }

    @Test
    void aConstraintOfAnUnknownTypeRejectsOnlyNamesOfThatType() throws Exception {
        GeneralName unknown = new GeneralName(GeneralName.registeredID, "1.2.3.4");
        NameConstraints excluding = new NameConstraints(null, new GeneralSubtree[] {new GeneralSubtree(unknown)});
        IssuedCertificate critical = root(VALID, ca(), extension(Extension.nameConstraints, excluding));
        IssuedCertificate optional = root(VALID, ca(), new Extension(Extension.nameConstraints, false, der(excluding)));
        IssuedCertificate named =
                issue(critical, "leaf", extension(Extension.subjectAlternativeName, new GeneralNames(unknown)));

        accepts(trusting(critical), issue(critical, "leaf"));
        rejects(trusting(critical), "has name constraints", named);
        accepts(trusting(optional), named);
    }

    /** The JDK takes the common name for the host name if a certificate has no DNS name. */
    @Test
    void theConstraintsOfAnIntermediateApplyToTheHost() throws Exception {
        IssuedCertificate root = root(VALID, ca());
        IssuedCertificate names = issue(root, "intermediate", ca(), constraints("example.com", "10.0.0.0/8"));
        TrustAnchors anchors = new TrustAnchors(List.of(root.certificate()));
        X509Certificate[] chain = chain(issue(names, "leaf"), names);

        anchors.verify(chain, TrustAnchors.Purpose.SERVER, "a.example.com");
        anchors.verify(chain, TrustAnchors.Purpose.SERVER, "11.0.0.1");
        for (String host : List.of("other.org", "10.0.0.1")) {
            assertThatThrownBy(() -> anchors.verify(chain, TrustAnchors.Purpose.SERVER, host))
                    .hasMessageContaining("do not permit \"" + host);
        }
    }

    @Test
    void anotherPathIsTriedIfAnIntermediateForbidsTheName() throws Exception {
        IssuedCertificate root = root(VALID, ca());
        KeyPair shared = keys();
        IssuedCertificate narrow = certificate(root, "intermediate", shared, VALID, ca(), constraints("a.org", null));
        IssuedCertificate wide = certificate(root, "intermediate", shared, VALID, ca(), constraints("org", null));
        IssuedCertificate forged =
                certificate(certificate(null, "root", keys(), VALID, ca()), "intermediate", shared, VALID, ca());
        IssuedCertificate leaf =
                issue(narrow, "leaf", extension(Extension.subjectAlternativeName, new GeneralNames(name("b.org"))));

        rejects(trusting(root), "has name constraints", leaf, narrow);
        rejects(trusting(root), "has name constraints", leaf, narrow, forged);
        accepts(trusting(root), leaf, narrow, wide);
        accepts(trusting(root), leaf, wide, narrow);
    }

    @Test
    void aCaCountsOnlyWhileItIsValid() throws Exception {
        IssuedCertificate expired = root(EXPIRED, ca());
        IssuedCertificate other = certificate(null, "other", keys(), VALID, ca());

        rejects(trusting(expired, other), "\"CN=root\" expired on", issue(expired, "leaf"));
        rejects(trusting(root(EARLY, ca())), "\"CN=root\" is not valid before", issue(expired, "leaf"));
        accepts(trusting(expired, other), issue(other, "leaf"));
    }

    @Test
    void aRenewedCaReplacesTheExpiredOne() throws Exception {
        IssuedCertificate expired = root(EXPIRED, ca());
        IssuedCertificate renewed = root(VALID, ca());
        ASN1Encodable withSerial = new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(expired.certificate());
        IssuedCertificate leaf = issue(expired, "leaf");

        accepts(trusting(expired, renewed), leaf);
        accepts(trusting(renewed, expired), leaf, expired);
        accepts(
                trusting(expired, renewed),
                issue(expired, "leaf", new Extension(Extension.authorityKeyIdentifier, false, der(withSerial))));
        rejects(trusting(expired, certificate(null, "root", keys(), VALID, ca())), "expired on", leaf);
    }

    @Test
    void aRenewedIntermediateReplacesTheExpiredOne() throws Exception {
        IssuedCertificate root = root(VALID, ca());
        KeyPair shared = keys();
        IssuedCertificate expired = certificate(root, "intermediate", shared, EXPIRED, ca());
        IssuedCertificate renewed = certificate(root, "intermediate", shared, VALID, ca());
        ASN1Encodable withSerial = new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(expired.certificate());
        IssuedCertificate leaf =
                issue(expired, "leaf", new Extension(Extension.authorityKeyIdentifier, false, der(withSerial)));

        accepts(trusting(root), leaf, renewed);
        rejects(trusting(root), "expired on", leaf, expired);
    }

    @Test
    void aLeafMayBeACaOrHaveTheNameOfItsIssuer() throws Exception {
        IssuedCertificate root = root(VALID, ca());
        IssuedCertificate intermediate = issue(root, "root", ca());

        accepts(trusting(root), issue(root, "leaf", ca()));
        accepts(trusting(root), issue(root, "root"));
        accepts(trusting(root), issue(intermediate, "leaf"), intermediate);
    }

    @Test
    void thePathLengthApplies() throws Exception {
        IssuedCertificate none = root(VALID, extension(Extension.basicConstraints, new BasicConstraints(0)));
        IssuedCertificate one = root(VALID, extension(Extension.basicConstraints, new BasicConstraints(1)));
        IssuedCertificate intermediate = issue(none, "intermediate", ca());
        IssuedCertificate leaf = issue(intermediate, "leaf");

        rejects(trusting(none), "path length limit of 0", leaf, intermediate);
        accepts(trusting(none), issue(none, "leaf"), none);
        accepts(trusting(one), leaf, intermediate, one);
        accepts(trusting(one), leaf, one, intermediate);
        accepts(trusting(intermediate), leaf);
    }

    @Test
    void aCrossSignedCaNeedsOneValidPath() throws Exception {
        IssuedCertificate expired = root(EXPIRED, ca());
        IssuedCertificate other = certificate(null, "other", keys(), VALID, ca());
        KeyPair shared = keys();
        IssuedCertificate first = certificate(expired, "intermediate", shared, VALID, ca());
        IssuedCertificate second = certificate(other, "intermediate", shared, VALID, ca());
        IssuedCertificate notACa = certificate(other, "intermediate", shared, VALID);
        IssuedCertificate leaf = issue(first, "leaf");

        accepts(trusting(expired, other), leaf, first, second);
        rejects(trusting(expired, other), "", leaf, first, expired, notACa);
    }

    /** A path builder tries every order of CAs that name each other as issuers, because it checks the signatures last. */
    @ParameterizedTest
    @CsvSource({"true, 3", "true, 20", "false, 20"})
    void casThatNoTrustedCaHasSignedAreNotSearched(boolean inOrder, int pairs) throws Exception {
        IssuedCertificate root = root(VALID, ca());
        IssuedCertificate upper = issue(root, "upper", ca());
        IssuedCertificate lower = issue(upper, "lower", ca());
        IssuedCertificate leaf = issue(lower, "leaf");
        List<X509Certificate> surplus = new ArrayList<>();
        AtomicInteger reads = new AtomicInteger();
        IssuedCertificate issuer = certificate(null, "other", keys(), VALID, ca());
        for (int i = 0; i < 2 * pairs; i++) {
            issuer = issue(issuer, i % 2 == 0 ? "lower" : "other", ca());
            surplus.add(new ForwardingCertificate(issuer.certificate()) {
                private static final long serialVersionUID = 1L;

                @Override
                public X500Principal getSubjectX500Principal() {
                    assertThat(reads.incrementAndGet()).isLessThan(20 * pairs);
                    return super.getSubjectX500Principal();
                }
            });
        }
        List<X509Certificate> chain = new ArrayList<>(List.of(chain(leaf, lower, upper, root)));
        chain.addAll(surplus);
        if (!inOrder) {
            Collections.reverse(chain.subList(1, chain.size()));
        }
        X509Certificate[] complete = chain.toArray(X509Certificate[]::new);
        X509Certificate[] incomplete = chain.stream()
                .filter(certificate -> !certificate.equals(lower.certificate()))
                .toArray(X509Certificate[]::new);

        trusting(root).checkClientTrusted(complete, "EC");
        assertThatThrownBy(() -> new TrustAnchors(List.of(root.certificate()))
                        .verify(incomplete, TrustAnchors.Purpose.CLIENT, null))
                .hasMessageContaining("has no path to a trusted CA");
    }

    @Test
    void onlyACaMaySign() throws Exception {
        IssuedCertificate expired = root(EXPIRED, ca());
        IssuedCertificate leaf = issue(expired, "leaf");
        Extension signing = extension(Extension.keyUsage, new KeyUsage(KeyUsage.digitalSignature));

        rejects(trusting(root(VALID, signing), expired), "", leaf);
        rejects(trusting(root(VALID, ca(), signing), expired), "", leaf);
        Extension unknown = extension(new ASN1ObjectIdentifier("1.2.3.4"), DERNull.INSTANCE);
        rejects(trusting(root(VALID, ca(), unknown)), "unknown critical extension", leaf);
    }

    @Test
    void theExtendedKeyUsageOfEachCaApplies() throws Exception {
        Extension servers = extension(Extension.extendedKeyUsage, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        IssuedCertificate root = root(VALID, ca());
        IssuedCertificate intermediate = issue(root, "intermediate", ca(), servers);
        X509Certificate[] chain = chain(issue(intermediate, "leaf"), intermediate);

        for (X509ExtendedTrustManager trust : List.of(trusting(root), trusting(intermediate))) {
            trust.checkServerTrusted(chain, "UNKNOWN");
            assertThatThrownBy(() -> trust.checkClientTrusted(chain, "EC")).hasMessageContaining("without clientAuth");
        }
    }

    @Test
    void aPinnedCertificateCountsWhileItIsValid() throws Exception {
        Extension usage = extension(Extension.keyUsage, new KeyUsage(KeyUsage.keyEncipherment));
        IssuedCertificate valid = root(VALID, usage);
        IssuedCertificate expired = root(EXPIRED, usage);

        accepts(trusting(valid, expired), valid);
        rejects(trusting(valid, expired), "expired on", expired);
    }

    @Test
    void theCertificateOfAutoTlsCanBePinned() throws Exception {
        Path file = SelfSignedCertificate.in(directory, "auto-tls", List.of("localhost"), 1)
                .certificate()
                .path();
        X509ExtendedTrustManager trust = trusting(file);

        trust.checkServerTrusted(trust.getAcceptedIssuers(), "UNKNOWN");
        trust.checkClientTrusted(trust.getAcceptedIssuers(), "EC");
    }

    private static void accepts(X509ExtendedTrustManager trust, IssuedCertificate... chain) throws Exception {
        trust.checkClientTrusted(chain(chain), "EC");
        trust.checkServerTrusted(chain(chain), "UNKNOWN");
    }

    private static void rejects(X509ExtendedTrustManager trust, String reason, IssuedCertificate... chain) {
        assertThatThrownBy(() -> trust.checkClientTrusted(chain(chain), "EC"))
                .isInstanceOf(CertificateException.class)
                .hasMessageContaining(reason);
        assertThatThrownBy(() -> trust.checkServerTrusted(chain(chain), "UNKNOWN"))
                .isInstanceOf(CertificateException.class)
                .hasMessageContaining(reason);
    }

    private static X509Certificate[] chain(IssuedCertificate... chain) {
        return Stream.of(chain).map(IssuedCertificate::certificate).toArray(X509Certificate[]::new);
    }

    private X509ExtendedTrustManager trusting(IssuedCertificate... bundle) throws Exception {
        StringBuilder pem = new StringBuilder();
        for (IssuedCertificate ca : bundle) {
            pem.append(Files.readString(ca.writeCertificate(directory.resolve("one.pem"))));
        }
        return trusting(Files.writeString(directory.resolve("ca.pem"), pem));
    }

    private static X509ExtendedTrustManager trusting(Path bundle) {
        Trust trust = new Trust.Authorities(new NamedFile("--trusted-ca-file", bundle));
        TlsSettings settings =
                new TlsSettings(Optional.empty(), trust, true, Optional.empty(), List.of(), TlsVersions.DEFAULT);
        CredentialsReader reader = new CredentialsReader(settings, FileContents.read(settings));
        X509ExtendedTrustManager manager = reader.read().trustManager();
        assertThat(reader.problems()).isEmpty();
        return manager;
    }

    private GeneralName name(String text) {
        int type = text.matches("[0-9./]+|.*:.*") ? GeneralName.iPAddress : GeneralName.dNSName;
        return new GeneralName(text.contains("=") ? GeneralName.directoryName : type, text);
    }

    private Extension constraints(String permitted, String excluded) throws Exception {
        return extension(Extension.nameConstraints, new NameConstraints(subtrees(permitted), subtrees(excluded)));
    }

    private GeneralSubtree[] subtrees(String base) {
        return base == null ? null : new GeneralSubtree[] {new GeneralSubtree(name(base))};
    }

    private static Extension ca() throws Exception {
        return extension(Extension.basicConstraints, new BasicConstraints(true));
    }

    private static Extension extension(ASN1ObjectIdentifier type, ASN1Encodable value) throws Exception {
        boolean critical = !type.equals(Extension.extendedKeyUsage) && !type.equals(Extension.subjectAlternativeName);
        return new Extension(type, critical, der(value));
    }

    private static byte[] der(ASN1Encodable value) throws Exception {
        return value.toASN1Primitive().getEncoded();
    }

    private static KeyPair keys() throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        return generator.generateKeyPair();
    }

    /** All have the same name and key. */
    private IssuedCertificate root(int days, Extension... extensions) throws Exception {
        return certificate(null, "root", rootKeys, days, extensions);
    }

    private IssuedCertificate issue(IssuedCertificate issuer, String name, Extension... extensions) throws Exception {
        return certificate(issuer, name, keys(), VALID, extensions);
    }

    /** Valid for a day before and after the given number of days from now; self-signed if the issuer is null. */
    private IssuedCertificate certificate(
            IssuedCertificate issuer, String name, KeyPair keys, int days, Extension... extensions) throws Exception {
        X500Name subject = new X500Name("CN=" + name);
        JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                issuer == null
                        ? subject
                        : X500Name.getInstance(
                                issuer.certificate().getSubjectX500Principal().getEncoded()),
                BigInteger.valueOf(++serial),
                Date.from(Instant.now().plus(Duration.ofDays(days - 1))),
                Date.from(Instant.now().plus(Duration.ofDays(days + 1))),
                subject,
                keys.getPublic());
        for (Extension extension : extensions) {
            builder.addExtension(extension);
        }
        var signer =
                new JcaContentSignerBuilder("SHA256withECDSA").build(issuer == null ? keys.getPrivate() : issuer.key());
        return new IssuedCertificate(
                new JcaX509CertificateConverter().getCertificate(builder.build(signer)), keys.getPrivate());
    }
}
