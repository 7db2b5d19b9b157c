package io.kvorum.net.tls;

import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/**
 * Removes from a chain the certificates that cannot be on a valid path. A path builder follows names and checks the signatures last, so a
 * dozen CAs that name each other as issuers would keep it busy for minutes.
 */
final class SignedCas {
    private SignedCas() {}

    /** Returns the leaf, followed by the CAs that a trusted certificate has signed directly or through other CAs, in the chain's order. */
    static X509Certificate[] in(X509Certificate[] chain, List<X509Certificate> trusted) {
        List<X509Certificate> cas = new ArrayList<>(List.of(chain).subList(1, chain.length));
        cas.removeIf(certificate -> certificate.getBasicConstraints() < 0);
        List<X509Certificate> unsigned = new ArrayList<>(cas);
        Queue<X509Certificate> issuers = new ArrayDeque<>(trusted);
        while (!issuers.isEmpty() && !unsigned.isEmpty()) {
            X509Certificate issuer = issuers.remove();
            List<X509Certificate> signed = unsigned.stream()
                    .filter(ca -> isIssuer(issuer, ca))
                    .distinct()
                    .toList();
            unsigned.removeAll(signed);
            issuers.addAll(signed);
        }
        cas.removeAll(unsigned);
        cas.add(0, chain[0]);
        return cas.stream().distinct().toArray(X509Certificate[]::new);
    }

    private static boolean isIssuer(X509Certificate issuer, X509Certificate issued) {
        if (!issuer.getSubjectX500Principal().equals(issued.getIssuerX500Principal())) {
            return false;
        }
        try {
            issued.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException otherKey) {
            return false;
        }
    }
}
