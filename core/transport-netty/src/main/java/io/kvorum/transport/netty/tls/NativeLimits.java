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
 * Detects certificates that Java's TLS and etcd accept, but that the native library rejects or cannot use. A peer's
 * certificate is known only during the handshake, which is too late for that connection. The initial choice between the
 * two TLS implementations is therefore based on the local credentials, because the certificates of a cluster are
 * usually alike, and the outcome of a handshake can change the choice for later connections.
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
     * The native library cannot verify P-521 signatures, which etcd uses for its self-signed certificates, or Ed25519 signatures, which
     * Netty cannot create either. It also requires a key usage extension, if present, to include digitalSignature.
     */
    private static boolean exceededBy(X509Certificate certificate) {
        PublicKey key = certificate.getPublicKey();
        boolean[] usage = certificate.getKeyUsage();
        return key instanceof EdECPublicKey
                || key instanceof ECPublicKey curve
                        && curve.getParams().getOrder().bitLength() > CURVE_BITS_MAX
                || usage != null && !usage[DIGITAL_SIGNATURE];
    }

    /** Whether the peer's certificate was accepted, and exceeds the limits of the native library. */
    static boolean exceededByPeer(SSLSession session) {
        try {
            return session.getPeerCertificates()[0] instanceof X509Certificate shown && exceededBy(shown);
        } catch (SSLPeerUnverifiedException none) {
            return false;
        }
    }

    /**
     * Whether a failed handshake might succeed with Java's TLS. This includes a missing client certificate, because a client does not send
     * one that the server appears not to support.
     */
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

    /** The certificate that is presented to the peer. */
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
