package io.kvorum.net.tls;

import java.security.GeneralSecurityException;
import java.security.cert.CertPathBuilder;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertStore;
import java.security.cert.CertificateException;
import java.security.cert.CollectionCertStoreParameters;
import java.security.cert.PKIXBuilderParameters;
import java.security.cert.PKIXReason;
import java.security.cert.TrustAnchor;
import java.security.cert.X509CertSelector;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Enforces the limits that CA certificates state, as Go's {@code crypto/x509} does. The JDK ignores a trusted certificate's dates,
 * name constraints, path length and critical extensions, and the extended key usage of every CA.
 */
public record TrustAnchors(List<X509Certificate> trusted) {
    /** The side whose certificate is verified. */
    public enum Purpose {
        SERVER("serverAuth", "1.3.6.1.5.5.7.3.1"),
        CLIENT("clientAuth", "1.3.6.1.5.5.7.3.2");

        final String label;
        final String oid;

        Purpose(String label, String oid) {
            this.label = label;
            this.oid = oid;
        }
    }

    /**
     * Requires a valid path to a trusted certificate, on which all limits hold. The JDK's trust manager does not reveal its own path, which
     * may also end at an expired CA although the bundle has the renewed one.
     *
     * @param host that the certificate was accepted for, if any
     */
    public void verify(X509Certificate[] chain, Purpose purpose, @Nullable String host) throws CertificateException {
        X509Certificate leaf = chain[0];
        if (trusted.contains(leaf)) {
            PathLimits.checkOwnLimits(leaf, purpose);
            return;
        }
        List<X509Certificate> presented = List.of(HiddenConstraints.in(SignedCas.in(chain, trusted)));
        AtomicReference<CertificateException> rejection = new AtomicReference<>(
                PathLimits.violation(leaf, "has no path to a trusted CA", PKIXReason.NO_TRUST_ANCHOR));
        // One at a time, because a path checker is not told which anchor the builder has chosen.
        for (X509Certificate ca : trusted) {
            if (presented.stream().anyMatch(one -> one.getIssuerX500Principal().equals(ca.getSubjectX500Principal()))
                    && hasPath(presented, ca, new PathLimits(ca, purpose, host, rejection::set))) {
                return;
            }
        }
        throw rejection.get();
    }

    private static boolean hasPath(List<X509Certificate> presented, X509Certificate ca, PathLimits limits)
            throws CertificateException {
        X509CertSelector target = new X509CertSelector();
        target.setCertificate(presented.get(0));
        // By name and key, because a certificate may refer to the serial number that its CA had before a renewal.
        TrustAnchor anchor = new TrustAnchor(ca.getSubjectX500Principal(), ca.getPublicKey(), null);
        try {
            PKIXBuilderParameters parameters = new PKIXBuilderParameters(Set.of(anchor), target);
            parameters.addCertStore(CertStore.getInstance("Collection", new CollectionCertStoreParameters(presented)));
            parameters.setMaxPathLength(presented.size());
            parameters.setRevocationEnabled(false);
            parameters.addCertPathChecker(limits);
            CertPathBuilder.getInstance("PKIX").build(parameters);
            return true;
        } catch (CertPathBuilderException none) {
            return false;
        } catch (GeneralSecurityException unsupported) {
            throw new CertificateException("this Java installation cannot verify certificates", unsupported);
        }
    }
}
