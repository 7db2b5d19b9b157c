package io.kvorum.spi.tls;

import java.util.List;
import java.util.Optional;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * What holds for one connection.
 *
 * @param keyManager has the own certificate; empty for a client that shows none
 * @param trustManager verifies the other side's CA, revocation and allowed names, and a peer client's address. It compares a server's
 *     certificate with the host only if the connecting side sets the endpoint identification algorithm {@code HTTPS} in its
 *     {@link javax.net.ssl.SSLParameters}, which it must do. It may query DNS, so do not call it on an event loop
 * @param clientCertificateRequired whether a listener refuses clients without a certificate
 * @param protocols versions of TLS by their JDK names, such as {@code TLSv1.3}; never empty
 * @param cipherSuites by their IANA names, preferred ones first; empty for those of the library
 */
public record TlsCredentials(
        Optional<X509ExtendedKeyManager> keyManager,
        X509ExtendedTrustManager trustManager,
        boolean clientCertificateRequired,
        List<String> protocols,
        List<String> cipherSuites) {
    public TlsCredentials {
        protocols = List.copyOf(protocols);
        cipherSuites = List.copyOf(cipherSuites);
    }
}
