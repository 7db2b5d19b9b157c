package io.kvorum.tck.certificate;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.CRLReason;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;

/** An authority that issues certificates for servers and clients alike, valid for a day. Any thread. */
public final class TestAuthority {
    private static final Duration DAY = Duration.ofDays(1);

    private final X500Name name;
    private final KeyPair pair;
    private final AtomicLong serials = new AtomicLong(1);
    private final IssuedCertificate own;

    /** @param commonName tells authorities apart */
    public TestAuthority(String commonName) {
        this.name = new X500Name("CN=" + commonName);
        this.pair = newPair();
        this.own = certificate(name, pair, DAY, true);
    }

    /** One for each signature: two threads would mix in it what they sign. */
    private ContentSigner signer() {
        try {
            return new JcaContentSignerBuilder("SHA256withECDSA").build(pair.getPrivate());
        } catch (OperatorCreationException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static KeyPair newPair() {
        return newPair("secp256r1");
    }

    private static KeyPair newPair(String curve) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec(curve));
            return generator.generateKeyPair();
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** The authority's own certificate, which others are to trust. */
    public IssuedCertificate own() {
        return own;
    }

    /**
     * Issues a certificate.
     *
     * @param hosts names and addresses for which it is good
     */
    public IssuedCertificate issue(String commonName, String... hosts) {
        return certificate(new X500Name("CN=" + commonName), newPair(), DAY, false, hosts);
    }

    /** Issues one with a key of the curve P-521, which not every implementation of TLS can verify. */
    public IssuedCertificate issueOnLargeCurve(String commonName, String... hosts) {
        return certificate(new X500Name("CN=" + commonName), newPair("secp521r1"), DAY, false, hosts);
    }

    /** Issues one with a key of the kind Ed25519, which not every implementation of TLS can use. */
    public IssuedCertificate issueEd25519(String commonName, String... hosts) {
        try {
            KeyPair keys = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
            return certificate(new X500Name("CN=" + commonName), keys, DAY, false, hosts);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    /** Issues one that is no longer valid. */
    public IssuedCertificate issueExpired(String commonName, String... hosts) {
        return certificate(new X500Name("CN=" + commonName), newPair(), Duration.ofMinutes(-1), false, hosts);
    }

    /** Issues one that will be valid tomorrow. */
    public IssuedCertificate issueEarly(String commonName, String... hosts) {
        return certificate(new X500Name("CN=" + commonName), newPair(), DAY.multipliedBy(2), false, hosts);
    }

    /**
     * Issues one with a key of RSA and one more extension, such as the key usage.
     *
     * @param extension instead of the extended key usage, if it is that
     */
    public IssuedCertificate issueWith(Extension extension, String commonName, String... hosts) {
        try {
            KeyPair keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
            return certificate(new X500Name("CN=" + commonName), keys, DAY, Optional.of(extension), false, hosts);
        } catch (GeneralSecurityException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private IssuedCertificate certificate(
            X500Name subject, KeyPair keys, Duration validity, boolean authority, String... hosts) {
        return certificate(subject, keys, validity, Optional.empty(), authority, hosts);
    }

    private IssuedCertificate certificate(
            X500Name subject,
            KeyPair keys,
            Duration validity,
            Optional<Extension> more,
            boolean authority,
            String... hosts) {
        try {
            Instant now = Instant.now();
            // One that is valid for longer than a day begins later.
            Instant begin = validity.compareTo(DAY) > 0 ? now.plus(DAY) : now.minus(DAY);
            JcaX509v3CertificateBuilder builder = new JcaX509v3CertificateBuilder(
                    name,
                    BigInteger.valueOf(serials.getAndIncrement()),
                    Date.from(begin),
                    Date.from(now.plus(validity)),
                    subject,
                    (PublicKey) keys.getPublic());
            builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(authority));
            if (authority) {
                builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
            } else if (more.map(Extension::getExtnId)
                    .filter(Extension.extendedKeyUsage::equals)
                    .isEmpty()) {
                builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                    KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
                }));
            }
            if (more.isPresent()) {
                builder.addExtension(more.get());
            }
            if (hosts.length > 0) {
                builder.addExtension(Extension.subjectAlternativeName, false, names(hosts));
            }
            return new IssuedCertificate(
                    new JcaX509CertificateConverter().getCertificate(builder.build(signer())), keys.getPrivate());
        } catch (GeneralSecurityException | IOException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    private static GeneralNames names(String... hosts) {
        return new GeneralNames(Stream.of(hosts)
                .map(host -> new GeneralName(
                        host.matches("[0-9.]+|.*:.*") ? GeneralName.iPAddress : GeneralName.dNSName, host))
                .toArray(GeneralName[]::new));
    }

    /** Writes a list of revoked certificates, in binary form. */
    public Path revoke(Path file, IssuedCertificate... revoked) {
        Date now = Date.from(Instant.now());
        X509v2CRLBuilder list = new X509v2CRLBuilder(name, now);
        for (IssuedCertificate one : revoked) {
            list.addCRLEntry(one.certificate().getSerialNumber(), now, CRLReason.keyCompromise);
        }
        try {
            return Files.write(file, list.build(signer()).getEncoded());
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
