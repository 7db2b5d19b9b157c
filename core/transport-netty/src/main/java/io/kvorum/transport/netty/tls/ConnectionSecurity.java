package io.kvorum.transport.netty.tls;

import io.netty.channel.Channel;
import io.netty.handler.ssl.SslHandler;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.List;
import javax.net.ssl.SSLPeerUnverifiedException;

/**
 * What is known of a connection that speaks by now.
 *
 * @param encrypted whether it is TLS
 * @param certificateChain the other side's verified certificates, its own first; empty if none were demanded
 */
public record ConnectionSecurity(boolean encrypted, List<X509Certificate> certificateChain) {
    private static final ConnectionSecurity PLAIN = new ConnectionSecurity(false, List.of());

    /** Looks at a connection, or a stream of one, after its first bytes have come. On its event loop. */
    public static ConnectionSecurity of(Channel connection) {
        SslHandler handler = connection.pipeline().get(SslHandler.class);
        if (handler == null) {
            // A stream of HTTP/2 is as safe as its connection; the parent of a connection is a socket that listens.
            return connection.parent() == null ? PLAIN : of(connection.parent());
        }
        try {
            Certificate[] shown = handler.engine().getSession().getPeerCertificates();
            return new ConnectionSecurity(
                    true, Arrays.stream(shown).map(X509Certificate.class::cast).toList());
        } catch (SSLPeerUnverifiedException none) {
            return new ConnectionSecurity(true, List.of());
        }
    }
}
