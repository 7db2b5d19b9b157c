package io.kvorum.transport.netty.tls;

import io.kvorum.spi.tls.TlsCredentials;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPublicKey;
import java.security.interfaces.EdECPublicKey;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSession;

/**
 * Certificates that the native library refuses or cannot use, and Java's TLS takes, as etcd does. Which ones others have is known
 * only when they come, and then it is too late for their connection: so the own certificate tells first, since those of a cluster
 * are mostly made alike, and a connection that failed tells for the next ones.
 */
final class NativeLimits {
    private static final int CURVE_BITS_MAX = 384;
    private static final int DIGITAL_SIGNATURE = 0;

    private NativeLimits() {}

    /** Whether Java's TLS is the better choice from the start. */
    static boolean exceededBy(TlsCredentials credentials) {
        return own(credentials).filter(NativeLimits::exceededBy).isPresent()
                || credentials.clientCertificateRequired()
                        && Stream.of(credentials.trustManager().getAcceptedIssuers())
                                .anyMatch(authority -> authority.getPublicKey() instanceof EdECPublicKey);
    }

    /**
     * It verifies no signatures of the curve P-521, which etcd uses for certificates that a server makes for itself, nor of
     * Ed25519, with which Netty cannot sign either. And it wants a digital signature in the key usage.
     */
    private static boolean exceededBy(X509Certificate certificate) {
        PublicKey key = certificate.getPublicKey();
        boolean[] usage = certificate.getKeyUsage();
        return key instanceof EdECPublicKey
                || key instanceof ECPublicKey curve
                        && curve.getParams().getOrder().bitLength() > CURVE_BITS_MAX
                || usage != null && !usage[DIGITAL_SIGNATURE];
    }

    /** Whether the other side has shown such a certificate, and was accepted. */
    static boolean exceededByPeer(SSLSession session) {
        try {
            return session.getPeerCertificates()[0] instanceof X509Certificate shown && exceededBy(shown);
        } catch (SSLPeerUnverifiedException none) {
            return false;
        }
    }

    /** Whether a handshake may succeed with Java's TLS: a client does not even show a certificate that seems to be unwanted. */
    static boolean mayHaveCaused(Throwable failure) {
        for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
            String text = String.valueOf(cause.getMessage());
            if (text.contains("KEY_USAGE_BIT_INCORRECT")
                    || text.contains("PEER_DID_NOT_RETURN_A_CERTIFICATE")
                    || text.contains("SSLV3_ALERT_HANDSHAKE_FAILURE")) {
                return true;
            }
        }
        return false;
    }

    /** The certificate that the other side is shown. */
    static Optional<X509Certificate> own(TlsCredentials credentials) {
        return credentials
                .keyManager()
                .flatMap(own -> Stream.of("EC", "RSA", "EdDSA")
                        .map(kind -> own.getServerAliases(kind, null))
                        .filter(aliases -> aliases != null && aliases.length > 0)
                        .map(aliases -> own.getCertificateChain(aliases[0])[0])
                        .findFirst());
    }
}
