package io.kvorum.e2e.transports;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.cert.X509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/**
 * The certificate of the user {@code alice} below a CA with name constraints. Each chain has a root of its own.
 *
 * @param root in PEM format, because the JDK cannot parse all of them
 * @param presented begins with the user's certificate
 */
record ConstrainedChain(String root, List<X509Certificate> presented) {
    private static final Map<String, Integer> TYPES = Map.of(
            "dns", GeneralName.dNSName,
            "email", GeneralName.rfc822Name,
            "uri", GeneralName.uniformResourceIdentifier,
            "ip", GeneralName.iPAddress);
    private static final AtomicLong SERIALS = new AtomicLong();
    private static final KeyPair ROOT_KEYS = keys();
    private static final KeyPair INTERMEDIATE_KEYS = keys();
    private static final KeyPair USER_KEYS = keys();

    /** Which certificate has the constraints, and whether their extension is critical. */
    enum Place {
        ROOT,
        CRITICAL_IN_ROOT,
        INTERMEDIATE,
        CRITICAL_IN_INTERMEDIATE,
        /** The root is presented before the intermediate. */
        INTERMEDIATE_OUT_OF_ORDER;

        boolean isCritical() {
            return this == CRITICAL_IN_ROOT || this == CRITICAL_IN_INTERMEDIATE;
        }
    }

    /** Each list has names such as {@code dns:example.com}, separated by spaces. */
    static ConstrainedChain of(Place place, String permitted, String excluded, String names)
            throws IOException, GeneralSecurityException, OperatorCreationException {
        Extension ca = Extension.create(Extension.basicConstraints, true, new BasicConstraints(true));
        Extension constraints = Extension.create(
                Extension.nameConstraints,
                place.isCritical(),
                new NameConstraints(subtrees(permitted), subtrees(excluded)));
        GeneralNames alternatives = new GeneralNames(names(names).toArray(GeneralName[]::new));
        List<Extension> ofUser = names.isEmpty()
                ? List.of()
                : List.of(Extension.create(Extension.subjectAlternativeName, false, alternatives));
        String name = "root " + SERIALS.incrementAndGet();
        if (place == Place.ROOT || place == Place.CRITICAL_IN_ROOT) {
            return of(
                    issue(name, ROOT_KEYS, name, ROOT_KEYS, List.of(ca, constraints)),
                    issue(name, ROOT_KEYS, "alice", USER_KEYS, ofUser));
        }
        X509CertificateHolder root = issue(name, ROOT_KEYS, name, ROOT_KEYS, List.of(ca));
        X509CertificateHolder team = issue(name, ROOT_KEYS, "team", INTERMEDIATE_KEYS, List.of(ca, constraints));
        X509CertificateHolder user = issue("team", INTERMEDIATE_KEYS, "alice", USER_KEYS, ofUser);
        return place == Place.INTERMEDIATE_OUT_OF_ORDER ? of(root, user, root, team) : of(root, user, team);
    }

    private static ConstrainedChain of(X509CertificateHolder root, X509CertificateHolder... presented)
            throws IOException, GeneralSecurityException {
        List<X509Certificate> certificates = new ArrayList<>();
        for (X509CertificateHolder certificate : presented) {
            certificates.add(new JcaX509CertificateConverter().getCertificate(certificate));
        }
        String content = Base64.getMimeEncoder().encodeToString(root.getEncoded());
        return new ConstrainedChain(
                "-----BEGIN CERTIFICATE-----\n" + content + "\n-----END CERTIFICATE-----\n", certificates);
    }

    static PrivateKey userKey() {
        return USER_KEYS.getPrivate();
    }

    X509Certificate[] certificates() {
        return presented.toArray(X509Certificate[]::new);
    }

    private static Stream<GeneralName> names(String list) {
        return Stream.of(list.split(" "))
                .filter(name -> !name.isEmpty())
                .map(name -> name.split(":", 2))
                .map(parts -> new GeneralName(Objects.requireNonNull(TYPES.get(parts[0])), parts[1]));
    }

    private static GeneralSubtree @Nullable [] subtrees(String list) {
        return list.isEmpty() ? null : names(list).map(GeneralSubtree::new).toArray(GeneralSubtree[]::new);
    }

    private static X509CertificateHolder issue(
            String issuer, KeyPair issuerKeys, String subject, KeyPair keys, List<Extension> extensions)
            throws IOException, OperatorCreationException {
        JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                new X500Name("CN=" + issuer),
                BigInteger.valueOf(SERIALS.incrementAndGet()),
                Date.from(Instant.now().minus(Duration.ofDays(1))),
                Date.from(Instant.now().plus(Duration.ofDays(1))),
                new X500Name("CN=" + subject),
                keys.getPublic());
        for (Extension extension : extensions) {
            builder.addExtension(extension);
        }
        return builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(issuerKeys.getPrivate()));
    }

    private static KeyPair keys() {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(256);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException missing) {
            throw new AssertionError(missing);
        }
    }
}
