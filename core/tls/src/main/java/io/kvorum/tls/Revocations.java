package io.kvorum.tls;

import java.math.BigInteger;
import java.security.cert.X509CRL;
import java.security.cert.X509CRLEntry;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import javax.security.auth.x500.X500Principal;

/**
 * The serial numbers of revoked certificates (C23).
 *
 * @param serials keyed by the CA that issued the revocation list
 */
record Revocations(Map<X500Principal, Set<BigInteger>> serials) {
    static final Revocations NONE = new Revocations(Map.of());

    static Revocations of(Collection<X509CRL> lists) {
        Map<X500Principal, Set<BigInteger>> serials = new HashMap<>();
        for (X509CRL list : lists) {
            Set<BigInteger> revoked = serials.computeIfAbsent(list.getIssuerX500Principal(), first -> new HashSet<>());
            Set<? extends X509CRLEntry> entries = list.getRevokedCertificates();
            if (entries != null) {
                entries.forEach(entry -> revoked.add(entry.getSerialNumber()));
            }
        }
        return new Revocations(serials);
    }

    /**
     * Looks up a certificate in the revocation lists of its issuer, because two CAs may assign the same serial number.
     * If the issuer has no list, all lists apply, as in etcd, which has one list and does not check its issuer.
     */
    boolean contain(X509Certificate certificate) {
        BigInteger serial = certificate.getSerialNumber();
        Set<BigInteger> own = serials.get(certificate.getIssuerX500Principal());
        return own != null
                ? own.contains(serial)
                : serials.values().stream().anyMatch(others -> others.contains(serial));
    }
}
