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
 * Which certificates are revoked (C23).
 *
 * @param serials by the authority that issued the list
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
     * The lists of its own authority speak of a certificate: two authorities may give the same number. If there is none, all do,
     * as in etcd, which has one list and does not ask whose it is.
     */
    boolean contain(X509Certificate certificate) {
        BigInteger serial = certificate.getSerialNumber();
        Set<BigInteger> own = serials.get(certificate.getIssuerX500Principal());
        return own != null
                ? own.contains(serial)
                : serials.values().stream().anyMatch(others -> others.contains(serial));
    }
}
